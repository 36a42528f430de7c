// This file is common to the servers in Go.
package main

import (
	"bufio"
	"fmt"
	"os"
	"runtime"
	"strconv"
	"syscall"
	"time"
)

func main() {
	c := start()
	input := bufio.NewScanner(os.Stdin)
	for _, step := range os.Args[1:] {
		switch count, err := strconv.Atoi(step); {
		case err == nil:
			for i := 0; i < count; i++ {
				c.write()
			}
		case step == "idle":
			fmt.Println("idle")
			done := make(chan bool, 1)
			go func() { done <- input.Scan() }()
			for len(done) == 0 {
				c.tick()
				time.Sleep(time.Millisecond)
			}
		case step == "kill":
			syscall.Kill(os.Getpid(), syscall.SIGKILL)
			time.Sleep(time.Hour)
		case step == "replace":
			c.stop()
			c = start()
		case step == "collect":
			runtime.GC()
		case step == "objects":
			var stats runtime.MemStats
			runtime.GC()
			runtime.ReadMemStats(&stats)
			fmt.Println(stats.HeapObjects)
		default:
			c.inject(step)
		}
	}
	c.stop()
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
