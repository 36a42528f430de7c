package intake

import (
	"bufio"
	"io"
	"os"
)

// sampled is how many bytes are decompressed to estimate a file's compression ratio.
const sampled = 16 << 20

// maxSamples is how many files are sampled per compression format.
const maxSamples = 2

// TextSize estimates the total uncompressed size of the files, using the compression ratio of a few samples. It ignores
// anything but regular files.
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
		k.size += info.Size()

		if packing != Unpacked && k.samples < maxSamples {
			if z, err := Unpack(r, packing); err == nil {
				n, _ := io.CopyN(io.Discard, z, sampled) // damage is reported when the file is read in full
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
