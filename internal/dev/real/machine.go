package main

import (
	"bufio"
	"context"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"
)

//go:embed standins
var stubs embed.FS

// A Site is the machines of one drill and the network between them.
type Site struct {
	*Cluster // for its network, its directory and its clients; the machines start the servers
	ctx      context.Context
	router   *router
	product  *product
	machines []*machine
	founders int // the number of machines in the initial configuration
}

// A machine is a set of namespaces with one service, managed by a systemctl stub.
type machine struct {
	index  int
	name   string
	ip     string
	root   string // holds its /etc, /var, /opt and /run
	holder *exec.Cmd
	disk   *fuseDisk // below /var/lib; nil for a tmpfs
	isLost bool      // with its disk and its log
}

const maxMachines = 5

// commandTimeout limits a command on a machine.
const commandTimeout = 3 * time.Minute

// newSite makes n machines with the product installed and not started.
func newSite(ctx context.Context, p *product, n int) (*Site, error) {
	dir, err := os.MkdirTemp("/run", "drill-")
	if err != nil {
		return nil, err
	}
	s := &Site{Cluster: &Cluster{Dir: dir}, ctx: ctx, product: p, founders: n}
	if s.router, err = newRouter(maxMachines); err != nil {
		return nil, err
	}
	s.Net = s.router
	err = s.installPrograms()
	for i := 0; i < n && err == nil; i++ {
		_, err = s.addMachine()
	}
	if err != nil {
		s.close()
		return nil, err
	}
	return s, nil
}

func (s *Site) close() {
	s.router.Close() // ends the processes in its namespaces
	for _, m := range s.machines {
		m.holder.Wait()
		syscall.Unmount(m.path("/var/lib"), syscall.MNT_DETACH)
	}
	os.RemoveAll(s.Dir)
}

// shared is a path in the directory that all machines see as /mnt.
func (s *Site) shared(path ...string) string {
	return filepath.Join(append([]string{s.Dir, "shared"}, path...)...)
}

// installPrograms puts the stubs and the product's programs into the machines' PATH.
func (s *Site) installPrograms() error {
	for _, dir := range []string{"bin", "hosts", "cache"} {
		if err := os.MkdirAll(s.shared(dir), 0o755); err != nil {
			return err
		}
	}
	scripts, _ := fs.Sub(stubs, "standins") // the name is valid
	if err := os.CopyFS(s.shared("bin"), scripts); err != nil {
		return err
	}
	files, _ := filepath.Glob(s.shared("bin", "*")) // the pattern is well formed
	for _, file := range files {
		if err := os.Chmod(file, 0o755); err != nil {
			return err
		}
	}
	for name, from := range s.product.programs {
		if err := os.Symlink(filepath.Join("/mnt/cache", from.path()), s.shared("bin", name)); err != nil {
			return err
		}
	}
	return nil
}

// addMachine boots the next machine.
func (s *Site) addMachine() (*machine, error) {
	i := len(s.machines)
	m := &machine{index: i, name: fmt.Sprintf("m%d", i+1), ip: s.router.ip(i)}
	m.root = filepath.Join(s.Dir, m.name)
	for _, dir := range []string{"/etc", "/var/lib", "/var/log", "/var/home", "/opt", "/run"} {
		if err := os.MkdirAll(m.path(dir), 0o755); err != nil {
			return nil, err
		}
	}
	if err := os.Symlink("../run", m.path("/var/run")); err != nil {
		return nil, err
	}
	if err := m.mountDisk(i == 0 && s.product.hasFuseDisk); err != nil {
		return nil, fmt.Errorf("mount the disk of %s: %w", m.name, err)
	}
	java, _ := filepath.Glob("/etc/java*") // the pattern is well formed
	args := append([]string{"-a", "-t", m.path("/etc"), "/etc/passwd", "/etc/group", "/etc/alternatives", "/etc/ld.so.cache"}, java...)
	if out, err := exec.Command("cp", args...).CombinedOutput(); err != nil {
		return nil, fmt.Errorf("make /etc of %s: %w: %s", m.name, err, out)
	}
	if err := s.configure(m); err != nil {
		return nil, err
	}
	cache, err := cacheDir()
	if err != nil {
		return nil, err
	}
	m.holder = exec.Command("ip", "netns", "exec", s.router.Namespace(i), "unshare", "--mount", "--uts", s.shared("bin", "boot"), m.root, s.shared(), cache, m.name)
	out, err := m.holder.StdoutPipe()
	if err != nil {
		return nil, err
	}
	m.holder.Stderr = m.holder.Stdout
	if err := m.holder.Start(); err != nil {
		return nil, err
	}
	s.machines = append(s.machines, m)
	s.Nodes = append(s.Nodes, &Node{Name: m.name, Client: fmt.Sprintf("127.0.0.1:%d", s.product.port)})
	if s.product.socket != "" {
		s.Nodes[i].Socket = m.path(s.product.socket)
	}
	if line, _ := bufio.NewReader(out).ReadString('\n'); line != "ready\n" { // any other line is an error message
		return nil, fmt.Errorf("boot %s: %s", m.name, line)
	}
	if err := os.WriteFile(s.shared("hosts", m.name), []byte(strconv.Itoa(m.holder.Process.Pid)), 0o644); err != nil {
		return nil, err
	}
	_, err = s.run(m, fmt.Sprintf("systemctl daemon-reload && install -d -m 1777 /var/tmp && install -d -m 700 -o %d %s", s.product.user(), s.product.dataDir))
	return m, err
}

// mountDisk mounts the machine's /var/lib.
func (m *machine) mountDisk(isFuse bool) error {
	if !isFuse {
		return syscall.Mount("drill", m.path("/var/lib"), "tmpfs", 0, "size=1g,mode=755")
	}
	d, err := newFuseDisk(m.path("/var/lib"))
	if err != nil {
		return err
	}
	m.disk = d.(*fuseDisk)
	return os.Chmod(m.path("/var/lib"), 0o755)
}

// serviceUser runs the servers: nobody, or root where no other user is mapped.
func serviceUser() int {
	if os.Getenv(isolatedVariable) == "0" {
		return 65534
	}
	return 0
}

// user is the ID of the user that runs the product's service.
func (p *product) user() int {
	if p.isRoot {
		return 0
	}
	return serviceUser()
}

// configure writes a machine's unit, its settings and its operator's profile.
func (s *Site) configure(m *machine) error {
	p := s.product
	files := p.settings(s, m)
	files["/etc/hosts"] = "127.0.0.1 localhost\n" + m.ip + " " + m.name + "\n" + files["/etc/hosts"]
	files["/etc/profile"] = "export XDG_CONFIG_HOME=$HOME/.config PATH=/mnt/bin:/usr/sbin:/usr/bin:/sbin:/bin\n" +
		"for f in /mnt/profile /etc/profile.product; do [ ! -f $f ] || . $f; done\n"
	files["/etc/systemd/system/"+p.unit+".service"] = fmt.Sprintf("[Service]\nUser=%d\nEnvironment=TMPDIR=/var/tmp\nEnvironmentFile=-/etc/default/%s\nExecStart=%s\nX-Ready=%s\n", p.user(), p.unit, p.command, p.ready)
	for name, text := range files {
		if err := os.MkdirAll(filepath.Dir(m.path(name)), 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(m.path(name), []byte(text), 0o644); err != nil {
			return err
		}
	}
	return nil
}

// path is where a file of the machine is seen from outside.
func (m *machine) path(name string) string { return filepath.Join(m.root, name) }

// journal returns the file with the output of the machine's service.
func (s *Site) journal(m *machine) string { return m.path("/var/log/" + s.product.unit + ".log") }

// run runs a command on a machine through the ssh stub, and returns its output.
func (s *Site) run(m *machine, command string) (string, error) {
	ctx, cancel := context.WithTimeout(s.ctx, commandTimeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, s.shared("bin", "ssh"), m.name, command)
	cmd.WaitDelay = time.Second
	out, err := cmd.CombinedOutput()
	if errors.Is(err, exec.ErrWaitDelay) { // a server that it started has not closed the pipe yet
		err = nil
	} else if err != nil {
		err = fmt.Errorf("run %q on %s: %w: %s", command, m.name, err, strings.TrimSpace(string(out)))
	}
	return string(out), err
}

// isRunning reports whether the machine's service runs.
func (s *Site) isRunning(m *machine) bool {
	_, err := s.run(m, "systemctl is-active "+s.product.unit)
	return err == nil
}

// remaining are the machines that are not lost.
func (s *Site) remaining() (list []*machine) {
	for _, m := range s.machines {
		if !m.isLost {
			list = append(list, m)
		}
	}
	return list
}

// founderAddresses are the addresses of the first machines, each in a pattern such as "%s:4648".
func (s *Site) founderAddresses(pattern string) (list []string) {
	for i := range s.founders {
		ip := s.router.ip(i)
		if i < len(s.machines) {
			ip = s.machines[i].ip
		}
		list = append(list, fmt.Sprintf(pattern, ip))
	}
	return list
}

// retry calls f until it succeeds or limit has elapsed, and returns its last error.
func retry(ctx context.Context, limit time.Duration, f func() error) error {
	for end := time.Now().Add(limit); ; time.Sleep(500 * time.Millisecond) {
		if err := f(); err == nil || time.Now().After(end) || ctx.Err() != nil {
			return err
		}
	}
}
