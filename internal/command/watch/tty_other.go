//go:build !(linux || darwin || freebsd || netbsd || openbsd || dragonfly)

package watch

import "os"

// keyboardPath is empty: single keys are not read here.
const keyboardPath = ""

func isForeground(*os.File) bool { return true }

func disableEcho(*os.File) (reset func()) { return func() {} }

func notifySuspend() (<-chan os.Signal, func()) { return nil, func() {} }

func suspendProcess() {}
