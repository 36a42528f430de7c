package watch

import (
	"bytes"
	"cmp"
	"context"
	"embed"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/url"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/picture"
)

//go:embed page
var pages embed.FS

// A Server serves the newest report to browsers, and its answer to Prometheus. It accepts only GET and HEAD, and rejects
// cross-site requests other than a link to its main page.
type Server struct {
	address net.Addr
	names   []string // the accepted host names, in addition to addresses
	local   bool     // only this machine can reach it
	begun   time.Time

	mu      sync.Mutex
	update  Update
	alert   *Alert // the newest
	alerts  int64  // how many there were
	version int
	drawn   int // the version of the cached page
	page    []byte
	err     error
}

// Serve listens on an address such as 127.0.0.1:8080 until ctx ends. The host defaults to loopback.
func Serve(ctx context.Context, address string) (*Server, error) {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		host, port = "", address // a port alone
	}

	host = cmp.Or(host, "127.0.0.1")
	if n, err := strconv.Atoi(port); err != nil || n < 0 || n > 65535 {
		return nil, fmt.Errorf("%q is no address (hint: 127.0.0.1:8080)", address)
	}

	l, err := net.Listen("tcp", net.JoinHostPort(host, port))
	if err != nil {
		return nil, err
	}

	s := newServer(l.Addr(), host)
	h := &http.Server{Handler: s, ReadHeaderTimeout: 5 * time.Second, ReadTimeout: 10 * time.Second, WriteTimeout: time.Minute, IdleTimeout: time.Minute, MaxHeaderBytes: 1 << 14,
		ErrorLog: log.New(io.Discard, "", 0)} // it would log clients that disconnect
	go func() {
		defer abort.ExitOnPanic()
		_ = h.Serve(l) // ends with Close
	}()

	context.AfterFunc(ctx, func() { h.Close() })
	return s, nil
}

func newServer(address net.Addr, host string) *Server {
	s := &Server{address: address, names: []string{"localhost"}, begun: time.Now()}
	if tcp, ok := address.(*net.TCPAddr); ok {
		s.local = tcp.IP.IsLoopback()
	}

	if !s.local {
		s.names = append(s.names, host)
		if name, err := os.Hostname(); err == nil {
			s.names = append(s.names, name)
		}
	}
	return s
}

// URL is the address for a browser on this machine.
func (s *Server) URL() string {
	host, port, _ := net.SplitHostPort(s.address.String())
	if ip := net.ParseIP(host); ip != nil && ip.IsUnspecified() {
		host = "127.0.0.1"
	}
	return "http://" + net.JoinHostPort(host, port) + "/"
}

// Exposes describes what the server shows, and to whom.
func (s *Server) Exposes() string {
	whom := "every user of this machine"
	if !s.local {
		whom = "everybody who can reach " + s.address.String() + ", without a password or encryption"
	}
	return s.URL() + " shows node names and log lines to " + whom
}

// Show gives the server an update.
func (s *Server) Show(u Update) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if u.diagnosis != nil && u.Picture != nil && u.diagnosis != s.update.diagnosis {
		s.version++
	}
	if u.Alert != nil {
		s.alert = u.Alert
		s.alerts++
	}
	s.update = u
}

// refusalReason returns why a request is refused, or "".
func (s *Server) refusalReason(r *http.Request) string {
	host := r.Host
	if h, _, err := net.SplitHostPort(host); err == nil {
		host = h
	}

	host = strings.Trim(host, "[]")
	// Check the host against DNS rebinding, in which another site's name resolves to this server.
	known := false
	if ip := net.ParseIP(host); ip != nil {
		known = !s.local || ip.IsLoopback()
	}

	for _, name := range s.names {
		known = known || strings.EqualFold(host, name)
	}

	if !known {
		return "unknown host name (hint: open " + s.URL() + ")"
	}

	if origin := r.Header.Get("Origin"); origin != "" {
		if u, err := url.Parse(origin); err != nil || u.Host != r.Host {
			return "cross-site requests are not allowed"
		}
	}

	switch site := r.Header.Get("Sec-Fetch-Site"); site {
	case "", "none", "same-origin":
	default:
		if r.URL.Path != "/" || r.Header.Get("Sec-Fetch-Dest") != "document" { // a link may lead here
			return "cross-site requests are not allowed"
		}
	}
	return ""
}

// ServeHTTP implements http.Handler.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("Content-Security-Policy", "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; frame-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'")
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("X-Frame-Options", "DENY")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
	h.Set("Cache-Control", "no-store")
	if why := s.refusalReason(r); why != "" {
		http.Error(w, why, http.StatusForbidden)
		return
	}

	if r.Method != http.MethodGet && r.Method != http.MethodHead {
		h.Set("Allow", "GET, HEAD")
		http.Error(w, "only GET and HEAD are allowed", http.StatusMethodNotAllowed)
		return
	}

	switch r.URL.Path {
	case "/":
		s.serveFile(w, "index.html", "text/html; charset=utf-8")
	case "/live.js":
		s.serveFile(w, "live.js", "text/javascript; charset=utf-8")
	case "/live.css":
		s.serveFile(w, "live.css", "text/css; charset=utf-8")
	case "/version":
		h.Set("Content-Type", "text/plain; charset=utf-8")
		fmt.Fprint(w, s.reportStatus(time.Now()))
	case "/report":
		s.serveReport(w)
	case "/metrics":
		s.writeMetrics(w)
	default:
		http.Error(w, "not found (hint: the paths are / and /metrics)", http.StatusNotFound)
	}
}

func (s *Server) serveFile(w http.ResponseWriter, name, kind string) {
	data, err := pages.ReadFile("page/" + name)
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", kind)
	_, _ = w.Write(data) // fails only if the client has disconnected
}

// reportStatus returns the version of the report (empty without one) and a status line. If the report is not the present state, two more
// lines have the label and the sentence that take its place.
func (s *Server) reportStatus(now time.Time) string {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.version == 0 {
		return "\nWaiting for lines about Raft"
	}

	text := "Live"
	if s.update.Final {
		text = "The input has ended"
	}
	if end := newestLineTime(s.update.Report); !end.IsZero() {
		text += ", logs up to " + phrase.Moment(end)
	}
	if quiet := now.Sub(s.update.Newest); !s.update.Final && !s.update.Newest.IsZero() && quiet > 5*time.Second {
		text += ", no new line for " + phrase.Duration(quiet)
	}

	if s.update.Final {
		text += "\nENDED\nThe input has ended, so this report does not show the present state."
	} else if label, sentence := s.update.warning(now); label != "" {
		text += "\n" + string(label) + "\n" + sentence
	}
	return fmt.Sprintf("%d-%d\n%s", s.begun.UnixNano(), s.version, text)
}

// serveReport writes the HTML page of the newest report, which has its own content security policy.
func (s *Server) serveReport(w http.ResponseWriter) {
	s.mu.Lock()
	if s.version == 0 {
		s.mu.Unlock()
		http.Error(w, "no line recognised yet", http.StatusNotFound)
		return
	}

	if s.drawn != s.version {
		var b bytes.Buffer
		s.err = picture.Write(&b, s.update.Picture)
		s.page, s.drawn = b.Bytes(), s.version
	}

	page, err := s.page, s.err
	s.mu.Unlock()
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}

	h := w.Header()
	h.Set("Content-Security-Policy", "frame-ancestors 'self'")
	h.Set("X-Frame-Options", "SAMEORIGIN")
	h.Set("Content-Type", "text/html; charset=utf-8")
	_, _ = w.Write(page)
}
