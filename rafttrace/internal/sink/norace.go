//go:build !race || !unix

package sink

import "os"

const canHide = false

func hide()   {}
func reveal() {}

func hiddenWriter(f *os.File) func([]byte) (int, error) { return f.Write }
