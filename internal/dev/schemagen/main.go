// Command schemagen writes docs/report.schema.json and docs/event.schema.json from the types of package model and their comments.
// Run it with go generate ./internal/dev/schemagen.
package main

//go:generate go run .

import (
	"encoding/json"
	"fmt"
	"os"

	"github.com/invopop/jsonschema"
)

// schemas has the function that makes each file.
var schemas = map[string]func() (*jsonschema.Schema, error){
	"../../../docs/report.schema.json": reportSchema,
	"../../../docs/event.schema.json":  eventSchema,
}

func main() {
	for path := range schemas {
		text, err := generate(path)
		if err == nil {
			err = os.WriteFile(path, text, 0o644)
		}
		if err != nil {
			fmt.Fprintf(os.Stderr, "schemagen: write %s: %v\n", path, err)
			os.Exit(1)
		}
	}
}

// generate returns the text of one file of schemas.
func generate(path string) ([]byte, error) {
	s, err := schemas[path]()
	if err != nil {
		return nil, err
	}

	text, err := json.MarshalIndent(s, "", "  ")
	return append(text, '\n'), err
}
