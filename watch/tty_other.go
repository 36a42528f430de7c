//go:build !(linux || darwin || freebsd || netbsd || openbsd || dragonfly)

package watch

import "os"

// keyboardPath is empty: single keys are not read here.
const keyboardPath = ""

func foreground(*os.File) bool { return true }

func mute(*os.File) (reset func()) { return func() {} }

func stops() (<-chan os.Signal, func()) { return nil, func() {} }

func halt() {}
