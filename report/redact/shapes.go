package redact

import (
	"fmt"
	"net/netip"
	"strconv"
	"strings"
)

// address returns the pseudonym of an IP address, from the documentation ranges (RFC 5737, RFC 3849) or, once those are used
// up, the benchmarking range (RFC 2544).
func (r *Redactor) address(a netip.Addr) string {
	switch {
	case a.Is4In6():
		return "::ffff:" + r.address(a.Unmap())
	case a.IsUnspecified() || a == netip.IPv6Loopback() || a == netip.AddrFrom4([4]byte{255, 255, 255, 255}):
		return a.String()
	case a.IsLoopback(): // it must stay loopback, since a peer at such an address is a cause
		return r.pseudonym("ip", a.String(), func(d *draw) string {
			return fmt.Sprintf("127.%d.%d.%d", 128+d.below(127), d.below(256), 1+d.below(254))
		})
	case a.Is6():
		return r.pseudonym("ip", a.WithZone("").String(), func(d *draw) string {
			return fmt.Sprintf("2001:db8::%x:%x", 1+d.below(0xffff), 1+d.below(0xffff))
		})
	}

	tries := 0
	return r.pseudonym("ip", a.String(), func(d *draw) string {
		tries++
		if tries > 20 {
			return fmt.Sprintf("198.%d.%d.%d", 18+d.below(2), d.below(256), 1+d.below(254))
		}
		return [...]string{"192.0.2.", "198.51.100.", "203.0.113."}[d.below(3)] + strconv.Itoa(1+d.below(254))
	})
}

// host returns the pseudonym of a dotted name. Its first label gets the same pseudonym as it does alone.
func (r *Redactor) host(h string) string {
	first, rest, _ := strings.Cut(h, ".")
	if !ordinary[strings.ToLower(first)] {
		if a, err := netip.ParseAddr(strings.ReplaceAll(strings.TrimPrefix(first, "ip-"), "-", ".")); err == nil {
			first = "ip-" + strings.ReplaceAll(r.address(a), ".", "-")
		} else {
			first = r.rename("node", first)
		}
	}

	if strings.Contains(rest, ".") {
		first += "." + r.letters("domain", strings.ToLower(rest))
	}
	return first + ".example"
}

// shaped is the pseudonym of an id that is known by its shape.
func (r *Redactor) shaped(w string) (string, bool) {
	if r.finds.uuid.FindString(w) == w && w != "" {
		return r.uuid(w), true
	}

	digits, letters, hex := classes(w)
	if digits+letters < len(w) {
		return "", false
	}

	switch {
	case letters == 0:
		if n, ok := number(w); ok {
			return r.decimal(n), true
		}
	case hex && len(w) >= 12, hex && len(w) >= 8 && digits > 0:
		return r.hex(w), true
	case len(w) >= 20 && digits > 0 && !strings.HasPrefix(w, "0x"):
		return r.mixed(w), true
	}
	return "", false
}

// hex returns a pseudonym of the same length for a hexadecimal ID. IDs with a common prefix keep one, because some systems
// print only the first four digits.
func (r *Redactor) hex(w string) string {
	const digits = "0123456789abcdef"
	low := strings.ToLower(w)
	short := low[:min(4, len(low))]
	head := r.pseudonym("hex", short, func(d *draw) string {
		first := "1234567"
		if short[0] >= '8' {
			first = "89abcdef"
		}
		b := []byte{d.from(first)}
		for len(b) < len(short)-2 {
			b = append(b, d.from(digits))
		}
		return string(append(b, d.from("0123456789"), d.from("abcdef"))[:len(short)])
	})

	p := head
	if len(low) > 4 {
		p = r.pseudonym("hex", low, func(d *draw) string {
			b := []byte(head)
			for len(b) < len(low) {
				b = append(b, d.from(digits))
			}
			return string(b)
		})
	}

	if w != low {
		return strings.ToUpper(p)
	}
	return p
}

// decimal is the pseudonym of an id that is printed in decimal. It is that of the same id in
// hexadecimal.
func (r *Redactor) decimal(n uint64) string {
	p, err := strconv.ParseUint(r.hex(strconv.FormatUint(n, 16)), 16, 64)
	if err != nil { // 64 bits stay 64 bits
		panic(err)
	}
	return strconv.FormatUint(p, 10)
}

// digits is the pseudonym of a numeric ID that is too short to be recognised by its shape. It is a number of the same length, and
// one of ten digits still fits 32 bits.
func (r *Redactor) digits(w string) string {
	return r.pseudonym("digits", w, func(d *draw) string {
		b := []byte{d.from("123")}
		for len(b) < len(w) {
			b = append(b, d.from("0123456789"))
		}
		return string(b)
	})
}

func (r *Redactor) uuid(w string) string {
	p := r.hex(strings.ReplaceAll(w, "-", ""))
	return p[:8] + "-" + p[8:12] + "-" + p[12:16] + "-" + p[16:20] + "-" + p[20:]
}

// mixed is the pseudonym of an id of letters and digits: each is replaced by one of its kind.
func (r *Redactor) mixed(w string) string {
	return r.pseudonym("mixed", w, func(d *draw) string {
		b := []byte(w)
		for i, c := range b {
			switch {
			case isDigit(c):
				b[i] = d.from("0123456789")
			case 'a' <= c && c <= 'z':
				b[i] = d.from("abcdefghijklmnopqrstuvwxyz")
			case 'A' <= c && c <= 'Z':
				b[i] = d.from("ABCDEFGHIJKLMNOPQRSTUVWXYZ")
			}
		}
		return string(b)
	})
}
