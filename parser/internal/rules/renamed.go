package rules

import (
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/template"
)

// People who post a log often replace etcd's hexadecimal IDs by the names of the hosts:
//
//	2025-03-04 10:00:00.000001 I | raft: db2 became candidate at term 3

// minRenamedText is how much text a rule needs to match such a line under any header. Hand-written Rafts, whose nodes often have
// names, copy the library's shorter sentences.
const minRenamedText = minBareText

// listRenamed returns the templates of etcd's rules with names in place of IDs, by the number of the rule. The others are nil.
func listRenamed(rules []*Rule) []*template.Template {
	list := make([]*template.Template, len(rules))
	for i, r := range rules {
		isOfEtcd := r.of.dialect == dialect.EtcdRaft || r.of.dialect == dialect.EtcdServer
		if isOfEtcd && !r.StatesFact() {
			list[i] = r.t.WithSort(template.Hex, template.Name)
		}
	}
	return list
}

// fitRenamed reads a record that differs from the text of a rule among p.found only in the form of its IDs.
func (x *ruleIndex) fitRenamed(p *Reader, rec *envelope.Record, e *model.Event) *Rule {
	isOfEtcd := rec.Envelope == envelope.Capnslog || headOf(rec) == etcdHead
	for _, n := range p.found {
		r, t := x.rules[n], x.renamed()[n]
		if t == nil || !isOfEtcd && t.Weight < minRenamedText {
			continue
		}
		if !r.of.appliesTo(p, rec) || !r.hasFields(rec) || !r.acceptsLogger(rec) {
			continue
		}

		captures, ok := t.Fit(rec.Msg, p.captures[:0])
		p.captures = captures[:0]
		p.HasFitted = p.HasFitted || ok
		if ok && r.apply(p.lineOf(rec, e, captures)) {
			return r
		}
	}
	return nil
}
