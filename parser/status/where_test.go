package status

import "testing"

// A remote command is attributed to its target, not to the host on which it was typed.
func TestRanOn(t *testing.T) {
	for command, want := range map[string]string{
		"consul info":                                                  "laptop",
		"ssh -p 2222 root@m2 consul info":                              "m2",
		"ssh -o BatchMode=yes m2 -- consul info":                       "m2",
		"kubectl exec -it consul-0 -- consul info":                     "consul-0",
		"kubectl -n consul exec pod/consul-0 -c consul -- consul info": "consul-0",
		"docker exec -i c1 consul info":                                "c1",
		"kubectl get pods":                                             "",
		"docker node ls":                                               "laptop",
	} {
		if got := ranOn(command, "laptop"); got != want {
			t.Errorf("%s ran on %q, want %q", command, got, want)
		}
	}
	pods := readSamples(t)[kubectlPods.name][0]
	text := "root@cp1:~# kubectl get pods\n" + pods.text
	if got, want := read(text), "4"+pods.means[1:]; got != want {
		t.Errorf("below a prompt, the pods mean %s, want %s", got, want)
	}
}
