// Command site writes the static site: the paste page with its program, and the pages of errors,
// causes and states. picture/web/site/build.mjs runs it, and adds the scripts.
package main

import (
	"bytes"
	"embed"
	"encoding/xml"
	"flag"
	"fmt"
	"html/template"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

func main() {
	address := flag.String("url", "", "where the site will be published; with it, sitemap.xml is written")
	flag.Parse()
	if flag.NArg() != 2 {
		fmt.Fprintln(os.Stderr, "usage: site [-url URL] COMPRESSED_WASM_FILE FOLDER")
		os.Exit(2)
	}
	if err := run(*address, flag.Arg(0), flag.Arg(1)); err != nil {
		fmt.Fprintln(os.Stderr, "site:", err)
		os.Exit(1)
	}
}

func run(address, wasmFile, folder string) error {
	program, err := os.ReadFile(wasmFile)
	if err != nil {
		return err
	}

	return build(address, program, func(name string, content []byte) error {
		name = filepath.Join(folder, name)
		if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
			return err
		}
		return os.WriteFile(name, content, 0o644)
	})
}

//go:embed templates
var templateFiles embed.FS

// A page is one file of the site.
type page struct {
	Path        string // below the site's root
	Title       string
	Description string // for search engines
	Policy      string // its content security policy
	Body        any    // what its template shows
	template    string
}

// Root is the relative address of the site's root, so that the site works below any path.
func (p page) Root() string { return "./" + strings.Repeat("../", strings.Count(p.Path, "/")) }

// build calls write with each file.
func build(address string, program []byte, write func(name string, content []byte) error) error {
	templates, err := template.New("").Funcs(template.FuncMap{"prose": markUp}).ParseFS(templateFiles, "templates/*.html")
	if err != nil {
		return err
	}

	packed := nameProgram(program)
	if err := write(packed.Name, packed.Content); err != nil {
		return err
	}

	home, err := makePastePage(packed)
	if err != nil {
		return err
	}

	reference, known, err := makeReference()
	if err != nil {
		return err
	}
	if err := write("lines/known.js", known); err != nil {
		return err
	}
	if err := write("404.html", makeNotFoundPage(address)); err != nil {
		return err
	}

	sitemap := struct {
		XMLName xml.Name       `xml:"http://www.sitemaps.org/schemas/sitemap/0.9 urlset"`
		Pages   []sitemapEntry `xml:"url"`
	}{}

	for _, p := range append(reference, home) {
		var html bytes.Buffer
		if err := templates.ExecuteTemplate(&html, p.template, p); err != nil {
			return fmt.Errorf("render %s: %w", p.Path, err)
		}
		if err := write(p.Path, html.Bytes()); err != nil {
			return err
		}
		sitemap.Pages = append(sitemap.Pages, sitemapEntry{strings.TrimRight(address, "/") + "/" + p.Path})
	}

	if address == "" {
		return nil
	}

	content, err := xml.Marshal(sitemap)
	if err != nil {
		return err
	}
	return write("sitemap.xml", append([]byte(xml.Header), content...))
}

var (
	codeSpan = regexp.MustCompile("`([^`]+)`")
	lastLink = regexp.MustCompile(`(^| )(https://[^\s<]+)$`)
)

// markUp escapes a sentence of the packs. It renders `backticks` as code, and a final address as a link.
func markUp(text string) template.HTML {
	html := codeSpan.ReplaceAllString(template.HTMLEscapeString(text), "<code>$1</code>")
	return template.HTML(lastLink.ReplaceAllString(html, `$1<a href="$2">$2</a>`))
}

type sitemapEntry struct {
	Address string `xml:"loc"`
}
