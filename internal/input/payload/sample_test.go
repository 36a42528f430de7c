package payload

import "testing"

func TestMaskSample(t *testing.T) {
	for line, want := range map[string]string{
		`stored key=zebra value="a quokka" at=7`:                   `stored key=*** value="***" at=7`,
		`handled body="set zebra" cmd=quokka`:                      `handled body="***" cmd=***`,
		`append payload={PrevLogIndex:4 Entries:[{Data:"zebra"}]}`: `append payload={PrevLogIndex:4 Entries:[{Data:"***"}]}`,
		`append command:<name:"set" text:"zebra" > term:3`:         `append command:*** term:3`,
		`Appending entry: set zebra=1. At index: 7.`:               `Appending entry: ***. At index: 7.`,
		`Executing command: LOAD zebra`:                            `Executing command: ***`,
		`applied entry: index=7 term=2`:                            `applied entry: index=7 term=2`,
		`append n=1 -> 2 term=3`:                                   `append n=1 -> 2 term=3`,
	} {
		if got := MaskSample(line); got != want {
			t.Errorf("%s:\n got %s\nwant %s", line, got, want)
		}
	}
}
