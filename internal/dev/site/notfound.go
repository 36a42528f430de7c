package main

import (
	"fmt"
	"html"
	"strings"
)

// redirectScript sends the address of a line without a page to the search, which finds the line by it.
// Earlier releases had a page for every line. The script is inline because a host serves 404.html at any depth.
const redirectScript = `<script>const old = /^(.*\/lines\/)([^/]+\/[^/]+?)(\.html)?$/.exec(location.pathname);
if (old) location.replace(location.origin + old[1] + "#" + old[2]);</script>`

// makeNotFoundPage returns 404.html. address is where the site is published; it may be empty.
func makeNotFoundPage(address string) []byte {
	return fmt.Appendf(nil, `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="%s; script-src %s">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Page not found · raftdiag</title>
<link rel="icon" href="data:,">
%s
<h1>Page not found</h1>
<p><a href="%s/lines/">Search the errors and warnings of Raft systems</a>.</p>
</html>
`, denyAll, hashElement(redirectScript, "script"), redirectScript, html.EscapeString(strings.TrimRight(address, "/")))
}
