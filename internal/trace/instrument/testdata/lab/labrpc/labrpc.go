// Package labrpc is a small network with the calling convention of the course's.
package labrpc

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"strings"
	"time"
)

// A ClientEnd reaches the server that Dial returns, unless that is nil.
type ClientEnd struct{ Dial func() interface{} }

func (e *ClientEnd) Call(method string, args, reply interface{}) bool {
	time.Sleep(time.Millisecond)
	server := e.Dial()
	if server == nil {
		return false
	}
	handler := reflect.ValueOf(server).MethodByName(strings.TrimPrefix(method, "Raft."))
	in, out := reflect.New(handler.Type().In(0).Elem()), reflect.New(handler.Type().In(1).Elem())
	transfer(args, in.Interface())
	handler.Call([]reflect.Value{in, out})
	time.Sleep(time.Millisecond)
	transfer(out.Interface(), reply)
	return e.Dial() == server
}

func transfer(from, to interface{}) {
	var wire bytes.Buffer
	if gob.NewEncoder(&wire).Encode(from) != nil || gob.NewDecoder(&wire).Decode(to) != nil {
		panic("gob cannot transfer the message")
	}
}
