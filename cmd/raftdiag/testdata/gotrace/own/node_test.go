package own

import (
	"flag"
	"fmt"
	"log"
	"os"
	"testing"
	"time"
)

var failure = flag.String("failure", "", "how TestElection fails")

func TestMain(m *testing.M) {
	if flag.Parse(); *failure == "setup" {
		log.Fatalf("the setup got %d leaders", Elect(2))
	}
	os.Exit(m.Run())
}

func TestElection(t *testing.T) {
	if *failure == "split" {
		t.Fatalf("got %d leaders in %s", Elect(2), os.Getenv("RUN"))
	}
	switch Elect(1); *failure {
	case "panic":
		panic("out of ballots")
	case "exit":
		log.Fatal("gave up")
	case "hang":
		fmt.Println("waiting for a second leader")
		os.WriteFile("ready", []byte("ready\n"), 0666)
		time.Sleep(time.Minute)
	}
}

func TestSubtests(t *testing.T) {
	t.Run("one", func(*testing.T) { Elect(1) })
	t.Run("two", func(*testing.T) { Elect(2) })
}
