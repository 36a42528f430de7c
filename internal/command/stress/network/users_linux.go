package network

import (
	"fmt"
	"os"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"
)

// ListPrivileges returns the ways in which the switch may get the right to create namespaces, the least restrictive first.
// In each of them, commands keep the user's ID and group.
func ListPrivileges() []*syscall.SysProcAttr {
	ownIDs := inUserNamespace(mapToItself(os.Geteuid(), 1), mapToItself(os.Getegid(), 1))
	if os.Geteuid() != 0 {
		return []*syscall.SysProcAttr{ownIDs}
	}

	// Root needs a user namespace only if it lacks CAP_SYS_ADMIN, as in a container. It can then use the files and become the users
	// whose IDs are mapped.
	allIDs := inUserNamespace(mapAllIDs("/proc/self/uid_map"), mapAllIDs("/proc/self/gid_map"))
	allIDs.GidMappingsEnableSetgroups = true
	if allIDs.UidMappings == nil || allIDs.GidMappings == nil {
		return []*syscall.SysProcAttr{{}, ownIDs}
	}
	return []*syscall.SysProcAttr{{}, allIDs, ownIDs}
}

func inUserNamespace(users, groups []syscall.SysProcIDMap) *syscall.SysProcAttr {
	return &syscall.SysProcAttr{
		Cloneflags:  unix.CLONE_NEWUSER,
		UidMappings: users,
		GidMappings: groups,
		AmbientCaps: []uintptr{unix.CAP_SYS_ADMIN, unix.CAP_NET_ADMIN, unix.CAP_NET_RAW},
	}
}

func mapToItself(first, count int) []syscall.SysProcIDMap {
	return []syscall.SysProcIDMap{{ContainerID: first, HostID: first, Size: count}}
}

// mapAllIDs maps each ID of this process's own map to itself. It returns nil if that cannot be read.
func mapAllIDs(path string) (ranges []syscall.SysProcIDMap) {
	text, _ := os.ReadFile(path) // it then has no lines
	for line := range strings.Lines(string(text)) {
		var first, outside, count int
		if _, err := fmt.Sscan(line, &first, &outside, &count); err != nil {
			return nil
		}
		ranges = append(ranges, mapToItself(first, count)...)
	}
	return ranges
}
