package intake

import (
	"strings"
	"testing"
)

// A key is dropped only where it is a container's, and a record that was taken apart is whole again.
func TestPayloads(t *testing.T) {
	const at = "2025-03-04T05:06:07Z"
	for name, c := range map[string]struct{ export, want string }{
		"Splunk's index": {
			"_time,host,sourcetype,index,type,_raw\n" + at + ",n1,kv,main,MsgApp,sending a message",
			"sending a message type=MsgApp"},
		"Azure's type": {
			"TimeGenerated,Computer,Type,index,LogMessage\n" + at + ",n1,ContainerLogV2,7,sending a message",
			"sending a message index=7"},
		"Grafana's id": {
			"Time,tsNs,id,index,Line\n" + at + ",1741064767000000000,17_a,7,sending a message",
			"sending a message index=7"},
		"Graylog's source": {
			"timestamp,gl2_source_input,streams,id,message\n" + at + ",5e1,default,2,sending a message",
			"sending a message id=2"},
		"no container": {
			"Time,id,type,index,Line\n" + at + ",2,MsgApp,7,sending a message",
			"sending a message id=2 type=MsgApp index=7"},
		"Datadog's columns": {
			"Date,Host,Service,@type,@index,Content\n" + at + ",n1,kv,MsgApp,7,sending a message",
			"sending a message type=MsgApp index=7"},
		"Kibana's keywords": {
			"@timestamp,_index,msg,type,type.keyword\n" + at + ",logs,sending,MsgApp,MsgApp",
			`{"time":"` + at + `","msg":"sending","type":"MsgApp"}`},
		"a spreadsheet's values": {
			"Time,Level,Msg,index,id,rounded,reject\n4.3.2025 05:06:07,INFO,sending,1.2E+01,12e3,1.23457E+18,FALSE",
			`{"time":"` + at + `","level":"INFO","msg":"sending","index":12,"id":"12e3","rounded":"1.23457E+18","reject":false}`},
		"Elasticsearch's fields": {
			`[{"_index":"logs","fields":{"@timestamp":["` + at + `"],"msg":["sending"],"type":["MsgApp"],"m.index":[7]}}]`,
			`{"time":"` + at + `","msg":"sending","type":"MsgApp","m":{"index":7}}`},
		"the fields of Logs Insights": {
			`{"results":[[{"field":"@timestamp","value":"` + at + `"},{"field":"msg","value":"sending"},{"field":"index","value":"7"},` +
				`{"field":"@ptr","value":"CmAK"}]]}`,
			`{"time":"` + at + `","msg":"sending","index":7}`},
		"a time in the message": {
			`[{"timestamp":"` + at + `","jsonPayload":{"msg":"lease expired at 2025-03-01T00:00:00Z","id":2}}]`,
			`{"time":"` + at + `","msg":"lease expired at 2025-03-01T00:00:00Z","id":2}`},
		"several lines in the message": {
			`[{"timestamp":"` + at + `","jsonPayload":{"msg":"Ready:\nMessages:","id":2}}]`,
			`{"time":"` + at + `","msg":"Ready:\nMessages:","id":2}`},
	} {
		f := look(t, "export", []byte(c.export+"\n"))
		if f == nil || len(f.Logs) != 1 {
			t.Errorf("%s: found %+v", name, f)
			continue
		}
		if _, got, _ := strings.Cut(strings.TrimSpace(lines(t, f.Logs[0])), " "); got != c.want {
			t.Errorf("%s: got\n%s\nwant\n%s", name, got, c.want)
		}
	}
}

// A program's key that resembles the mark of a container removes none of its other keys.
func TestProgramKeysAreNoMarks(t *testing.T) {
	const at = "2025-03-04T05:06:07Z"
	for _, key := range []string{"tenant_id", "TenantId", "source_type", "sourceType", "line_count", "ts_ns", "ptr", "log_name", "insert_id",
		"ingestion_time", "kubernetes", "ecs"} {
		fields := `"msg":"sending","type":"MsgApp","index":7,"id":2,"log":"a","labels":"b","` + key + `":"x"}`
		for export, want := range map[string]string{
			`[{"insertId":"a","timestamp":"` + at + `","jsonPayload":{` + fields + `}]`:      `{"time":"` + at + `",` + fields,
			"Time,type,index,id," + key + ",Line\n" + at + ",MsgApp,7,2,x,sending a message": "sending a message type=MsgApp index=7 id=2 " + key + "=x",
		} {
			f := look(t, "export", []byte(export+"\n"))
			if f == nil || len(f.Logs) != 1 {
				t.Fatalf("%s: found %+v", export, f)
			}
			if _, got, _ := strings.Cut(strings.TrimSpace(lines(t, f.Logs[0])), " "); got != want {
				t.Errorf("got\n%s\nwant\n%s", got, want)
			}
		}
	}
}
