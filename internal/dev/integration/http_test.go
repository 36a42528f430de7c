package integration

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"
)

// httpRequest sends a JSON body and returns the response's. A status other than 2xx is an error.
func httpRequest(method, url, body string) (string, error) {
	req, err := http.NewRequest(method, url, strings.NewReader(body))
	if err != nil {
		return "", err
	}
	req.Header.Set("Content-Type", "application/json")
	resp, err := (&http.Client{Timeout: 3 * time.Minute}).Do(req)
	if err != nil {
		return "", err
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode/100 != 2 {
		err = fmt.Errorf("%s %s: %s: %.1000s", method, url, resp.Status, text)
	}
	return string(text), err
}
