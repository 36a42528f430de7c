package rules

import (
	"bytes"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// readTiKVStore reads the store that registers with PD:
//
//	id: 7 address: "127.0.0.1:10929" labels { key: "host" value: "tikv3" } version: "4.1.0"
func readTiKVStore(l *line) bool {
	v := l.get("store")
	for _, f := range [...]struct{ key, hole string }{{"id: ", "self=store-"}, {`peer_address: "`, "self"}, {`address: "`, "self"}} {
		for at := 0; at < len(v); {
			i := bytes.Index(v[at:], []byte(f.key))
			if i < 0 {
				break
			}

			at += i
			begins := at == 0 || v[at-1] == ' '
			at += len(f.key)
			if !begins { // status_address
				continue
			}

			word := v[at:]
			if end := bytes.IndexAny(word, `" `); end >= 0 {
				word = word[:end]
			}

			l.fill(f.hole, word)
			break
		}
	}
	return true
}

// readPeerIn reads a peer of a region out of a field: id: 8 store_id: 7, or its
// number alone.
func readPeerIn(key string) hook {
	return func(l *line) bool {
		v := l.get(key)
		if n, ok := ascii.ParseUint(v); ok && n > 0 {
			l.fill("peer=tikv-peer-", v)
			return true
		}
		if peer, store, _ := regionPeer(v); peer > 0 {
			l.fillNumber("peer=tikv-peer-", peer)
			if store > 0 {
				l.fillNumber("peer=store-", store)
			}
		}
		return true
	}
}

// regionPeer reads id: 8 store_id: 7 is_learner: true.
func regionPeer(s []byte) (peer, store uint64, learner bool) {
	number := func(key string) uint64 {
		for at := 0; ; {
			i := bytes.Index(s[at:], []byte(key))
			if i < 0 {
				return 0
			}
			at += i + len(key)
			if i := at - len(key); i == 0 || s[i-1] == ' ' || s[i-1] == '{' {
				n, _ := ascii.ReadUint(s[at:])
				return n
			}
		}
	}
	return number("id: "), number("store_id: "), bytes.Contains(s, []byte("earner"))
}

// readRegionIn reads the members of a region out of a field.
func readRegionIn(key string) hook {
	return func(l *line) bool {
		if c := regionConfig(l.get(key), nil); c != nil {
			l.ev.Config, l.ev.Set = c, l.ev.Set|model.HasConfig
		}
		return true
	}
}

// regionConfig reads the peers of a region:
//
//	id: 2 region_epoch { conf_ver: 4 version: 1 } peers { id: 3 store_id: 1 } peers { id: 8 store_id: 7 is_learner: true }
func regionConfig(s []byte, each func(peer, store uint64)) *model.Config {
	c := &model.Config{}
	for len(c.Voters)+len(c.Learners) < 64 {
		_, rest, ok := bytes.Cut(s, []byte("peers {"))
		if !ok {
			break
		}

		end := bytes.IndexByte(rest, '}')
		if end < 0 {
			break
		}

		peer, store, learner := regionPeer(rest[:end])
		s = rest[end:]
		if peer == 0 {
			continue
		}

		if learner {
			c.Learners = append(c.Learners, model.NodeID(peer))
		} else {
			c.Voters = append(c.Voters, model.NodeID(peer))
		}

		if each != nil {
			each(peer, store)
		}
	}

	if len(c.Voters) == 0 {
		return nil
	}
	return c
}

// addTiKVStore adds the logging peer's store ID, if the line lists the region's members.
func addTiKVStore(l *line) bool {
	s := l.ev.Symptom
	if len(s.Self) != 1 || !strings.HasPrefix(s.Self[0], "tikv-peer-") {
		return true
	}

	self := s.Self[0][len("tikv-peer-"):]
	for _, f := range l.Fields {
		if string(f.Key) != "region" && string(f.Key) != "current region" {
			continue
		}
		regionConfig(f.Value, func(peer, store uint64) {
			if store > 0 && strconv.FormatUint(peer, 10) == self {
				l.fillNumber("self=store-", store)
			}
		})
	}
	return true
}
