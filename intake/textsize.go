package intake

import (
	"bufio"
	"io"
	"os"
)

// sampled is how much text of a compressed file shows its ratio.
const sampled = 16 << 20

// mostSamples is how many files of one packing are unpacked for that.
const mostSamples = 2

// TextSize estimates how many bytes of text files hold. A compressed file counts with the
// ratio that the beginnings of a few such files show. What is no regular file counts as nothing.
func TextSize(paths []string) int64 {
	type kind struct{ size, packed, text, samples int64 }
	var kinds [XZ + 1]kind
	for _, path := range paths {
		info, err := os.Stat(path)
		if err != nil || !info.Mode().IsRegular() {
			continue
		}
		f, err := os.Open(path)
		if err != nil {
			continue
		}
		in := &byteCounter{r: f}
		r := bufio.NewReaderSize(in, 16)
		head, _ := r.Peek(16) // a shorter file has less
		packing := PackingOf(head)
		k := &kinds[packing]
		if k.size += info.Size(); packing != Unpacked && k.samples < mostSamples {
			if z, err := Unpack(r, packing); err == nil {
				n, _ := io.CopyN(io.Discard, z, sampled) // the reading reports what is damaged
				k.packed, k.text, k.samples = k.packed+in.n, k.text+n, k.samples+1
				z.Close()
			}
		}
		f.Close()
	}
	total := int64(0)
	for _, k := range kinds {
		if k.text > 0 {
			k.size = int64(float64(k.size) * float64(k.text) / float64(k.packed))
		}
		total += k.size
	}
	return total
}
