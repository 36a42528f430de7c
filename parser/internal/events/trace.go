package events

import (
	"strconv"

	"github.com/raftdiag/raftdiag/model"
)

// maxSites bounds the cache of locations, for logs whose key at or func means something else.
const maxSites = 1 << 12

// A siteCache decodes each distinct location once, so that events share it.
type siteCache struct {
	members []byte // at, func and guards of the current line, each followed by a comma
	known   map[string]*model.Location
}

// add records a member of the current line. key includes its quotes and colon.
func (c *siteCache) add(key string, value []byte) {
	c.members = append(append(append(c.members, key...), value...), ',')
}

// location returns the location of the current line, or nil if its members are not one.
func (c *siteCache) location() *model.Location {
	if site, ok := c.known[string(c.members)]; ok {
		return site
	}

	var e model.Event
	if e.UnmarshalJSON([]byte("{"+string(c.members)+`"kind":"stop"}`)) != nil {
		return nil
	}
	if c.known == nil || len(c.known) == maxSites {
		c.known = map[string]*model.Location{}
	}

	c.known[string(c.members)] = e.Trace.Site
	return e.Trace.Site
}

// parseHash returns 0 for anything but a 64-bit hexadecimal number.
func parseHash(word []byte) uint64 {
	hash, err := strconv.ParseUint(string(word), 16, 64)
	if err != nil {
		return 0
	}
	return hash
}
