// Without arguments, this runs a whole cluster. With an ID, it runs one node: node 2 votes, and the others campaign.
package main

import (
	"log"
	"net"
	"os"
	"time"

	"own"
)

func main() {
	if len(os.Args) == 1 {
		log.Fatalf("got %d leaders", own.Elect(2))
	}
	n := own.New(int(os.Args[1][0] - '0'))
	for tries := 0; os.Args[1] != "2" && tries < 6000; tries++ {
		if conn, err := net.Dial("unix", "voter"); err == nil {
			n.Campaign(conn)
			return
		}
		time.Sleep(10 * time.Millisecond)
	}
	listener, err := net.Listen("unix", "voter")
	if err != nil {
		log.Fatal(err)
	}
	defer listener.Close()
	for i := 0; i < 2; i++ {
		if conn, err := listener.Accept(); err == nil {
			n.Serve(conn)
		}
	}
}
