package blocked

import (
	"fmt"
	"strings"
	"testing"
)

// goroutines returns count stacks in a state. Each call is a function and its position.
func goroutines(count int, state string, calls ...string) (text string) {
	for id := range count {
		text += fmt.Sprintf("goroutine %d gp=0xc0 m=nil [%s]:\n", 10*len(state)+id, state)
		for _, call := range calls {
			function, position, _ := strings.Cut(call, " ")
			text += fmt.Sprintf("%s\n\t%s +0x1d\n", function, position)
		}
		text += "created by net/rpc.(*Server).ServeCodec in goroutine 1\n\t/none/go/src/net/rpc/server.go:480 +0x1d\n\n"
	}
	return text
}

func javaThread(state string, lines ...string) string {
	return "\n\"worker\" #9 prio=5\n   java.lang.Thread.State: " + state + "\n\t" + strings.Join(lines, "\n\t") + "\n"
}

func TestDescribe(t *testing.T) {
	const (
		handler = "main.(*Raft).Append(0xc1) /none/kv/raft.go:40"
		rpc     = "net/rpc.(*service).call(0xc2) /none/go/src/net/rpc/server.go:383"
		library = "github.com/hashicorp/raft.(*Raft).run(0xc3) /none/raft@v1.7.3/raft.go:150"
		call    = "net/rpc.(*Client).Call(0xc4) /none/go/src/net/rpc/client.go:321"
		grpc    = "google.golang.org/grpc.(*Server).processRPC(0xc5) /none/grpc@v1.85.0/server.go:1450"
		unary   = "google.golang.org/grpc.(*Server).register.(*Server).wrapUnaryHandler.func1(0xc5) /none/grpc@v1.85.0/server.go:1284"
		lock    = "sync.(*Mutex).lockSlow(0xc1) /none/go/src/sync/mutex.go:173"
	)
	waiter := javaThread("BLOCKED", "at kv.Node.append(Node.java:20)", "- waiting to lock <0x1> (a kv.Node)")
	parked := "at jdk.internal.misc.Unsafe.park(java.base@17/Native Method)"

	for _, c := range []struct{ name, dump, want string }{
		{"handlers pile up", goroutines(4, "select", handler, rpc), "4 goroutines are blocked in Append at raft.go:40 (select)"},
		{"behind a loop", goroutines(4, "select", handler, rpc) + goroutines(1, "chan send", "main.signal() /none/kv/peer.go:49"),
			"1 goroutine is blocked in signal at peer.go:49 (chan send), and 4 goroutines are"},
		{"a join", strings.Replace(goroutines(1, "select", call, "main.(*client).Join(0xc1) /none/kv/kv.pb.go:7",
			"main.main() /none/kv/main.go:73"), "goroutine 60", "goroutine 1", 1),
			"the main goroutine waits for an outgoing call in main at main.go:73"},
		{"a call to a peer", goroutines(1, "select", call, "main.replicate() /none/kv/peer.go:73"), ""},
		{"a send alone", goroutines(1, "chan send", "main.signal() /none/kv/peer.go:49"), ""},
		{"handlers of gRPC", goroutines(4, "select", handler, unary, grpc), "4 goroutines are blocked in Append"},
		{"idle streams", goroutines(4, "select", handler, grpc), ""},
		{"calls in flight", goroutines(2, "select", handler, rpc), ""},
		{"idle workers", goroutines(8, "chan receive", "main.work() /none/kv/pool.go:9"), ""},
		{"idle connections", goroutines(8, "IO wait", handler, rpc), ""},
		{"a callback", goroutines(1, "chan receive", "main.store.StoreLogs() /none/kv/store.go:5", library),
			"1 goroutine is blocked in StoreLogs at"},
		{"a listener", goroutines(1, "chan receive", "main.mux.Accept() /none/kv/mux.go:5", library), ""},
		{"a wrapper", goroutines(1, "select", library, "main.store.Send() /none/kv/store.go:5", library), ""},
		{"a send under the lock", goroutines(3, "sync.Mutex.Lock", lock, handler, rpc) +
			goroutines(1, "chan send", "main.(*Raft).apply(0xc1) /none/kv/raft.go:70", "main.(*Raft).commit(0xc1) /none/kv/raft.go:60"),
			"apply at raft.go:70"},

		{"a held monitor", javaStart + waiter + waiter +
			javaThread("WAITING", parked, "at kv.Node.apply(Node.java:50)", "- locked <0x1> (a kv.Node)"),
			"Node.apply at Node.java:50 (WAITING) holds a monitor that blocks 2 threads"},
		{"a released monitor", javaStart + waiter + waiter + javaThread("WAITING", "at java.lang.Object.wait(Native Method)",
			"- waiting on <0x1> (a kv.Node)", "at kv.Node.await(Node.java:60)", "- locked <0x1> (a kv.Node)"), ""},
		{"a deadlock", javaStart + javaThread("BLOCKED", "at kv.A.f(A.java:1)", "- waiting to lock <0x1> (a B)", "- locked <0x2> (a A)") +
			javaThread("BLOCKED", "at kv.B.g(B.java:2)", "- waiting to lock <0x2> (a A)", "- locked <0x1> (a B)"),
			"A.f at A.java:1 is in a deadlock"},
		{"a deadlock of locks", javaStart + strings.Repeat(parkedAt("0x1", "kv.Node.get(Node.java:3)"), 3) +
			strings.Replace(parkedAt("0x2", "kv.A.f(A.java:1)"), `"`, `"a" "`, 1) +
			strings.Replace(parkedAt("0x1", "kv.B.g(B.java:2)"), `"`, `"b" "`, 1) + JavaEnd +
			"\n  waiting for ownable synchronizer 0x2, (a Sync),\n  which is held by \"b\"" +
			"\n  waiting for ownable synchronizer 0x1, (a Sync),\n  which is held by \"a\"",
			"A.f at A.java:1 is in a deadlock"},
		{"holders before waiters", javaStart + strings.Repeat(parkedAt("0x2", "kv.Node.append(Node.java:40)"), 9) +
			strings.Repeat(parkedAt("0x1", "kv.Node.put(Node.java:7)"), 3) +
			parkedAt("0x2", "kv.Node.put(Node.java:8)") + parkedAt("0x1", "kv.Node.replicate(Node.java:92)"),
			"Node.put at Node.java:8 seems to hold a lock that blocks 3 threads, and waits for another, " +
				"which Node.replicate at Node.java:92 may hold"},
		{"threads pile up", javaStart + strings.Repeat(javaThread("WAITING", parked, "at kv.Node.put(Node.java:7)"), 3),
			"3 threads are blocked in Node.put at Node.java:7 (WAITING)"},
		{"idle threads", javaStart + strings.Repeat(javaThread("WAITING", parked,
			"at java.util.concurrent.LinkedBlockingQueue.take(java.base@17/LinkedBlockingQueue.java:4)",
			"at kv.Pool.run(Pool.java:7)"), 3), ""},
		{"no threads", javaStart, ""},
	} {
		if got := Describe([]byte(c.dump)); !strings.HasPrefix(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

// parkedAt returns a thread that waits for a lock of java.util.concurrent in a frame.
func parkedAt(lock, frame string) string {
	return javaThread("WAITING", "- parking to wait for  <"+lock+"> (a java.util.concurrent.locks.ReentrantLock$NonfairSync)", "at "+frame)
}
