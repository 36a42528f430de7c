package parser

import "testing"

func TestMaskMapped(t *testing.T) {
	f, err := ParseFormats("my.yaml", []byte(`mapping:
  every: ['me={node}']
  rules:
    - {is: append_sent, text: 'out to={peer} epoch={term} after={prev} n={entries}'}
    - {is: append_received, text: 'in src={peer} data=Ship(epoch={term}, after={prev}, n={entries}'}
    - {is: append_received, text: 'src={peer} data.epoch={term}'}
    - {is: proposal, text: 'order taken'}
    - {is: proposal, text: 'cmd=SET'}
    - {is: proposal_failed, text: 'order lost spot={index} why={error}$'}
`))
	if err != nil {
		t.Fatal(err)
	}

	for _, c := range [][2]string{
		{`me=1 out to=2 epoch=1 after=5 n=1 data=ann via=tcp`, `me=1 out to=2 epoch=1 after=5 n=1 data=*** via=tcp`},
		{`me=1 out to=2 epoch=1 after=5 n=1 payload=64 entries=["ann"]`, `me=1 out to=2 epoch=1 after=5 n=1 payload=64 entries=["***"]`},
		{`me=2 in src=1 data=Ship(epoch=1, after=5, n=1, 'ann', 41)`, `me=2 in src=1 data=Ship(epoch=1, after=5, n=1, '***', ***)`},
		{`{"me":2,"src":1,"data":{"epoch":1,"pin":41,"a":true}}`, `{"me":2,"src":1,"data":{"epoch":1,"***":"***","***":true}}`},
		{`level=INFO me=1 order taken user="a b" card=4111 took=2ms`, `level=INFO me=1 order taken user="***" card=*** took=2ms`},
		{`{"me":1,"msg":"order taken","doc":{"a":1}}`, `{"me":1,"msg":"order taken","doc":"***"}`},
		{`me=1 cmd=SET k v`, `me=1 cmd=SET *** ***`},
		{`me=1 order lost spot=4 why=disk full`, `me=1 order lost spot=4 why=disk full`},
		{`me=1 opened data=/var/lib/kv`, ``},
	} {
		if got := f.MaskMapped(c[0]); got != c[1] {
			t.Errorf("got  %s\nwant %s", got, c[1])
		}
	}
}
