package blocked

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// A thread is one stack of the JVM's dump:
//
//	"apply" #21 prio=5 os_prio=0 tid=0x00007f nid=0x2a waiting for monitor entry
//	   java.lang.Thread.State: BLOCKED (on object monitor)
//		at kv.Node.commit(Node.java:88)
//		- waiting to lock <0x000000008a41> (a kv.Node)
type thread struct {
	wait   // its place is empty if it has no frame outside of the JDK
	name   string
	at     model.Location // that place
	holds  []string       // locks, by their addresses
	awaits string         // a lock
	isIdle bool
}

var (
	javaState   = regexp.MustCompile(`java\.lang\.Thread\.State: (\w+)`)
	javaFrame   = regexp.MustCompile(`^\tat (?:\S+/)?([\w.$]+)\.([\w$<>]+)\((?:\S+/)?([^:()]+)(?::(\d+))?\)`)
	javaMonitor = regexp.MustCompile(`^\t- (locked|waiting to lock|waiting on|waiting to re-lock in wait\(\)) <(0x\w+)>`)

	// The JVM names the holder of a lock of java.util.concurrent only in its report of a deadlock, and never that of a read lock.
	javaLock  = regexp.MustCompile(`^\t- parking to wait for +<(0x\w+)> \(a java\.util\.concurrent\.locks\.Reentrant`)
	javaOwner = regexp.MustCompile(`waiting for ownable synchronizer (0x\w+),.*\s+which is held by "(.*)"`)

	// javaForeign matches the JDK, and the frameworks whose threads wait for work in their own classes.
	javaForeign = regexp.MustCompile(`^(java|javax|jdk|sun|com\.sun|kotlin|kotlinx|scala|io\.netty|io\.grpc|com\.lmax|org\.eclipse\.jetty)\.`)

	// javaIdle matches the calls in which a worker waits for its next task.
	javaIdle = regexp.MustCompile(`(Queue|Deque)\.(take|poll)\w*$|Thread\.sleep\w*$|Object\.wait\w*$`)
)

func describeJava(dump string) string {
	// The report of a deadlock follows the threads, and repeats their stacks.
	dump, report, _ := strings.Cut(dump, JavaEnd)

	var threads []thread
	for _, text := range strings.Split(dump, "\n\"")[1:] {
		threads = append(threads, readThread(text))
	}
	for _, m := range javaOwner.FindAllStringSubmatch(report, -1) {
		if i := slices.IndexFunc(threads, func(t thread) bool { return t.name == m[2] }); i >= 0 {
			threads[i].holds = append(threads[i].holds, m[1])
		}
	}
	if holder := cmp.Or(describeJavaHolder(threads), describeNestedLock(threads)); holder != "" {
		return holder
	}

	counts := map[wait]int{}
	for _, t := range threads {
		if t.place != "" && t.state != "RUNNABLE" && !t.isIdle {
			counts[t.wait]++
		}
	}
	return describePile(counts, leastPile, "thread")
}

func readThread(text string) (t thread) {
	t.name, _, _ = strings.Cut(text, `"`)
	if m := javaState.FindStringSubmatch(text); m != nil {
		t.state = m[1]
	}

	var released []string // by Object.wait
	for line := range strings.Lines(text) {
		if m := javaFrame.FindStringSubmatch(line); m != nil && t.place == "" {
			t.readFrame(m[1], m[2], m[3], m[4])
		}
		if m := javaLock.FindStringSubmatch(line); m != nil {
			t.awaits = m[1]
		}

		switch m := javaMonitor.FindStringSubmatch(line); {
		case m == nil:
		case m[1] == "locked":
			t.holds = append(t.holds, m[2])
		case m[1] == "waiting to lock":
			t.awaits = m[2]
		default:
			released = append(released, m[2])
		}
	}

	t.holds = slices.DeleteFunc(t.holds, func(monitor string) bool { return slices.Contains(released, monitor) })
	return t
}

func (t *thread) readFrame(class, method, file, line string) {
	if javaForeign.MatchString(class) {
		t.isIdle = t.isIdle || javaIdle.MatchString(class+"."+method)
		return
	}

	// A native method has no line, so its caller is named.
	if number, err := strconv.Atoi(line); err == nil {
		function := class[strings.LastIndexByte(class, '.')+1:] + "." + method
		t.at = model.Location{Function: function, File: file, Line: number}
		t.place = formatPlace(t.at)
	}
}

// describeJavaHolder returns the clause for the thread that most others wait for, directly or not, or the empty string.
func describeJavaHolder(threads []thread) string {
	holderOf := func(monitor string) int {
		return slices.IndexFunc(threads, func(t thread) bool { return slices.Contains(t.holds, monitor) })
	}

	// Each chain of holders ends at a thread that waits for no monitor, or in a deadlock.
	waiters, isDeadlocked := make([]int, len(threads)), make([]bool, len(threads))
	for i := range threads {
		chain := []int{i}
		next := holderOf(threads[i].awaits)
		for ; next >= 0 && !slices.Contains(chain, next); next = holderOf(threads[next].awaits) {
			chain = append(chain, next)
		}

		if next >= 0 {
			isDeadlocked[next] = true
		} else if len(chain) > 1 {
			waiters[chain[len(chain)-1]]++
		}
	}

	if i := slices.Index(isDeadlocked, true); i >= 0 && threads[i].place != "" {
		return fmt.Sprintf("%s is in a deadlock", threads[i].place)
	}

	// A single waiter may be ordinary contention.
	if most := slices.Max(append(waiters, 0)); most > 1 {
		if t := threads[slices.Index(waiters, most)]; t.place != "" {
			return fmt.Sprintf("%s (%s) holds a monitor that blocks %s", t.place, t.state, phrase.CountOf(most, "thread"))
		}
	}
	return ""
}

// describeNestedLock returns the clause for a thread that has passed the line at which others pile up for a lock, and waits for a second
// lock in the same method. It is empty if there is none.
func describeNestedLock(threads []thread) string {
	for _, holder := range threads {
		behind := slices.DeleteFunc(slices.Clone(threads), func(t thread) bool {
			awaitsOther := t.awaits != "" && holder.awaits != "" && t.awaits != holder.awaits
			return !awaitsOther || t.at.Function != holder.at.Function || t.at.Line >= holder.at.Line
		})
		if len(behind) < leastPile {
			continue
		}

		text := fmt.Sprintf("%s seems to hold a lock that blocks %s, and waits for another", holder.place, phrase.CountOf(len(behind), "thread"))

		// If the order of the locks is the bug, the holder of the second waits for the first elsewhere.
		var others []string
		for _, t := range threads {
			if t.awaits == behind[0].awaits && t.at.Function != holder.at.Function && !slices.Contains(others, t.place) {
				others = append(others, t.place)
			}
		}
		if slices.Sort(others); len(others) > 0 && len(others) <= mostSuspects {
			text += ", which " + phrase.Or(others) + " may hold"
		}
		return text
	}
	return ""
}

// mostSuspects is how many places are named for a holder that the dump does not show.
const mostSuspects = 2
