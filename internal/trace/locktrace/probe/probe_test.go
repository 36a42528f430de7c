package probe

import (
	"slices"
	"sync"
	"testing"
)

func TestMain(m *testing.M) {
	isOn = true
	m.Run()
}

func TestOff(t *testing.T) {
	isOn = false
	defer func() { isOn = true }()

	l := Locker{"a.go", 11, 10, new(sync.Mutex)}
	l.Lock()
	wantLines(t)
	l.Unlock()
}

func wantLines(t *testing.T, want ...int) {
	t.Helper()
	var table holdTable
	var got []int
	table.refresh()
	for _, h := range table.list[:table.size] {
		got = append(got, h.at.Line)
	}
	if !slices.Equal(got, want) {
		t.Errorf("the holds are from the lines %v, want %v", got, want)
	}
}

func TestReaders(t *testing.T) {
	var mu sync.RWMutex
	Locker{"a.go", 11, 10, &mu}.RLock()
	Locker{"a.go", 21, 20, &mu}.RLock()
	Locker{"a.go", 12, 10, &mu}.RUnlock()
	wantLines(t, 21)
	mu.RUnlock() // without a probe
	l := Locker{"a.go", 31, 30, &mu}
	l.Lock()
	wantLines(t, 31)
	l.Unlock()
	wantLines(t)
}

func TestCondReleasesAndRestores(t *testing.T) {
	c := sync.NewCond(new(sync.Mutex))
	l := Locker{"a.go", 11, 10, c.L}
	l.Lock()
	defer l.Unlock()
	go func() {
		c.L.Lock()
		defer c.L.Unlock()
		wantLines(t)
		c.Signal()
	}()
	Cond{c}.Wait()
	wantLines(t, 11)
}

func BenchmarkLockAndUnlock(b *testing.B) {
	l, count := Locker{"a.go", 1, 1, new(sync.Mutex)}, 0
	for b.Loop() {
		l.Lock()
		count++
		l.Unlock()
	}
}
