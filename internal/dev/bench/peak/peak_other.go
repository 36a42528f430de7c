//go:build !unix

package peak

import "os"

// Of returns 0: this OS does not report the peak.
func Of(*os.ProcessState) int64 { return 0 }
