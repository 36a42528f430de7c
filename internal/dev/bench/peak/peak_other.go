//go:build !unix

package peak

import "os"

// Of is 0: the system does not tell the peak of an ended process.
func Of(*os.ProcessState) int64 { return 0 }
