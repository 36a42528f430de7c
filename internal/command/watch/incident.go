package watch

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/redact"
	"github.com/raftdiag/raftdiag/report/screen"
)

// An incident is a period in which a cluster had a problem, or a state that Raft does not allow.
type incident struct {
	Groups  []string // the Raft groups that it concerns
	Verdict model.RunVerdict
	What    string   // in one or two sentences
	Cause   string   // a name from the cause catalogue; empty if unknown
	Nodes   []string // the nodes that the cause applies to
	Do      string   // the first command of its steps, empty if there is none
	Proof   model.Where
	Quote   string    // the line at Proof, without the payloads of entries; empty if it is not known
	Start   time.Time // zero if unknown
	End     time.Time // zero while it lasts, or where the logs print no times
	Open    bool      // it is ongoing at the end of the logs
	State   bool      // it is a state that Raft does not allow, and has no duration

	label     screen.Label    // the state while it lasts
	after     screen.Label    // the state of its group once it is over, if that is an all-clear
	next      string          // the next step of its answer, if that has no command
	stated    string          // its cause in the past tense, if that is proven and more specific than a missing node or quorum
	place     string          // the source line that its answer names
	point     string          // see tracedPoint
	also      string          // a second, concurrent fault
	library   model.System    // of its first group
	isMain    bool            // the answer of its group is about it
	seen      time.Time       // the newest line when it was found
	quiet     time.Duration   // how long ago that line arrived, if known
	certainty model.Certainty // of its cause
	shorter   []string        // shorter forms of What, the longest first
	isListed  bool            // it is one of the report's incidents, which have messages
	mayVanish bool            // the trace no longer shows it once it is over
	early     bool            // it began with the logs
}

// listIncidents returns the incidents of a report, earliest first. A problem shared by many groups
// is one incident.
func listIncidents(r *model.Report) []incident {
	r = redact.ShownReport(r)

	var out []incident
	add := func(g *model.Group, x incident) {
		group := g.Group
		x.Groups, x.library = []string{group}, g.Library
		for i := range out {
			o := &out[i]
			if o.isSameInOtherGroup(&x) && !slices.Contains(o.Groups, group) && o.overlaps(&x) {
				o.Groups = append(o.Groups, group)
				return
			}

			if o.isOneFault(&x) { // the fault may persist in one group, or after writes succeed again
				if !slices.Contains(o.Groups, group) {
					o.Groups = append(o.Groups, group)
				}
				if x.Open && !o.Open {
					o.Open, o.End, o.What, o.Do, o.isMain = true, time.Time{}, x.What, x.Do, x.isMain
					o.label, o.next, o.shorter = x.label, x.next, x.shorter
				}
				return
			}
		}
		out = append(out, x)
	}

	source := answer.NewSource(r)
	for i := range r.Groups {
		g := &r.Groups[i]
		mainViolation, mainEpisode := answer.MainFinding(g)
		for k := range g.Violations {
			v := &g.Violations[k]
			x := incidentOfViolation(v, source.OfViolation(g, v))
			x.isMain = v == mainViolation
			if g.Audit != nil {
				x.What = answer.ToSentence(v.Summary)
			}
			if x.isMain && g.Answer != nil {
				x.takeAnswer(screen.Of(source, r, g.Answer, g, screen.Options{}))
			}
			add(g, x)
		}

		for _, x := range incidentsOfEpisodes(source, r, g, mainEpisode) {
			add(g, x)
		}

		// A trace can show a fault although Raft goes on to commit, such as a blocked apply.
		hasFinding := mainViolation != nil || mainEpisode != nil && mainEpisode.Ongoing
		hasFault := g.Answer != nil && !answer.IsAllClear(g.Answer)
		if d := answer.MainDeviation(g); d != nil && !d.IsInvariant && !hasFinding && hasFault {
			x := incidentOfDeviation(g, d)
			x.takeAnswer(screen.Of(source, r, g.Answer, g, screen.Options{}))
			add(g, x)
		}
	}

	names := screen.WithHexIDs(nil, r)
	first, end := oldestLineTime(r), newestLineTime(r)
	campaign := campaigningNodes(r)
	for i := range out {
		x := &out[i]
		x.What, x.stated = names.Replace(x.What), names.Replace(x.stated)
		for k, text := range x.shorter {
			x.shorter[k] = names.Replace(text)
		}
		x.seen, x.early = end, x.Start.Sub(first) < startupTime && !x.mayVanish
		// Writes may resume while a partitioned node is still cut off.
		isCampaigning := slices.ContainsFunc(x.Nodes, func(n string) bool { return slices.Contains(campaign, n) })
		if x.isOver() && x.endedRecently() && isCampaigning && !x.isListed {
			x.Open, x.End = true, time.Time{}
		}
	}

	slices.SortStableFunc(out, func(a, b incident) int { return a.Start.Compare(b.Start) })
	return out
}

// incidentsOfEpisodes returns the incidents that a group lists, and one for each of its other episodes.
func incidentsOfEpisodes(source *answer.Source, r *model.Report, g *model.Group, main *model.Episode) (out []incident) {
	listed := map[int]*model.Incident{}
	for i := range g.Incidents {
		for _, k := range g.Incidents[i].Episodes {
			listed[k] = &g.Incidents[i]
		}
	}

	for k := range g.Episodes {
		e, whole := &g.Episodes[k], listed[k]
		if e != main && isPartOfOutage(g, e) || whole != nil && whole.Episodes[0] != k {
			continue
		}

		var a *model.Answer
		isAnswered := e == main && g.Answer != nil && g.Answer.State != model.Fine
		switch isLast := k == len(g.Episodes)-1; {
		case isAnswered && e.Ongoing:
			a = g.Answer
		case whole != nil:
			a = source.OfListed(g, whole)
		case isAnswered && isLast && explainsRecovery(g.Answer):
			a = source.OfRecovery(g, e)
		default:
			a = source.OfEpisode(g, e)
		}

		x := incidentOfEpisode(e, a)
		x.takeCause(g, a)
		x.isMain = e == main
		x.point = tracedPoint(r, a)
		x.mayVanish = answer.MayLackStart(g)

		x.label = screen.LabelOfState(answer.OngoingStateOf(g, e))
		if g.Answer != nil && answer.IsAllClear(g.Answer) {
			x.after = screen.LabelOf(g.Answer)
		}
		if whole != nil {
			x.takeListed(whole)
		}
		if isAnswered && e.Ongoing {
			x.takeAnswer(screen.Of(source, r, g.Answer, g, screen.Options{}))
		}
		out = append(out, x)
	}
	return out
}

// takeListed gives the incident of a main episode the times and the state of all its episodes.
func (x *incident) takeListed(whole *model.Incident) {
	x.Start, x.End, x.isListed = phrase.ParseTime(whole.Start), phrase.ParseTime(whole.End), true
	x.label, x.after = screen.LabelOfState(whole.State), screen.Recovered
	if whole.FailurePoint != nil {
		x.point = *whole.FailurePoint
	}
}

// isPartOfOutage reports whether e is about one member of a recorded cluster that is down. Such episodes come and go as the rings
// wrap, and their lines would read as if the outage had eased or been withdrawn.
func isPartOfOutage(g *model.Group, e *model.Episode) bool {
	isDown := g.Answer != nil && g.Answer.State == model.Down
	return isDown && answer.MayLackStart(g) && e.Ongoing && e.Verdict() == model.Degraded
}

func explainsRecovery(a *model.Answer) bool {
	return a.State == model.Recovered && a.Because != ""
}

func isSubset(some, all []string) bool {
	return !slices.ContainsFunc(some, func(n string) bool { return !slices.Contains(all, n) })
}

// incidentOfEpisode converts an episode to an incident, worded as in its answer a.
func incidentOfEpisode(e *model.Episode, a *model.Answer) incident {
	x := incident{Verdict: e.Verdict(), What: summarize(a), Do: answer.FirstCommand(a), Start: phrase.ParseTime(e.Start),
		End: phrase.ParseTime(e.End), Open: e.Ongoing, place: placeOf(a), shorter: abridge(a)}
	if e.StartAt != nil {
		x.Proof = *e.StartAt
	}
	if len(a.Proof) > 0 {
		x.setEvidence(&a.Proof[0])
	}
	return x
}

func incidentOfDeviation(g *model.Group, d *model.Deviation) incident {
	x := incident{Verdict: g.Verdict, What: summarize(g.Answer), Open: true, isMain: true, place: placeOf(g.Answer), mayVanish: true,
		shorter: abridge(g.Answer)}
	x.takeCause(g, g.Answer)
	if len(d.Proof) > 0 {
		x.setEvidence(&d.Proof[0])
		x.Start = phrase.ParseTime(&d.Proof[0].Time)
	}
	return x
}

func incidentOfViolation(v *model.Violation, a *model.Answer) incident {
	x := incident{Verdict: v.Verdict(), What: a.Headline, Cause: v.Name, Nodes: v.Nodes, State: true, label: screen.LabelOf(a)}
	if len(v.Evidence) > 0 {
		q := &v.Evidence[0]
		x.setEvidence(q)
		x.Start = phrase.ParseTime(&q.Time)
		x.End = x.Start
	}
	return x
}

// takeAnswer gives an incident the label and the next step of its group's first screen.
func (x *incident) takeAnswer(s *screen.Screen) {
	x.label = s.Label
	if s.Next != nil && x.Do == "" {
		x.next = answer.Uncapitalize(s.Next.Title, nil)
	}
}

func (x *incident) setEvidence(q *model.Quote) {
	x.Proof, x.Quote = model.Where{Source: q.Source, Line: q.Line}, screen.ShownText(*q)
}

// takeCause gives an incident the cause of its answer.
func (x *incident) takeCause(g *model.Group, a *model.Answer) {
	if a.Cause == nil {
		return
	}

	x.Cause, x.Nodes, x.certainty = *a.Cause, answer.CauseNodes(a), a.Certainty
	if a.Certainty != model.Proven || causes.Has(x.Cause, causes.EndsProcess|causes.IsConsequence|causes.LooksLikeDown|causes.IsInferred) {
		return
	}

	x.stated = answer.SayPastCause(g, x.Cause, x.Nodes)
	if x.Open && len(a.Also) > 0 {
		x.also, x.What = a.Also[0], x.What+" "+a.Also[0]
	}
}

// keepCause restores the proven cause from before if the newer lines show only its symptoms.
func (x *incident) keepCause(before *incident) {
	areSameNodesDown := causes.Has(x.Cause, causes.EndsProcess|causes.LooksLikeDown) && isSubset(x.Nodes, before.Nodes)
	isSymptom := x.Cause == "" || causes.Has(x.Cause, causes.IsConsequence) || areSameNodesDown
	if before.stated == "" || x.stated != "" || !isSymptom || x.isListed && x.label != before.label {
		return
	}
	x.Cause, x.Nodes, x.Proof, x.Quote, x.stated = before.Cause, before.Nodes, before.Proof, before.Quote, before.stated
	x.certainty, x.What, x.shorter = before.certainty, x.stated, nil
	if x.Open {
		x.What, x.Do, x.next, x.also, x.shorter = before.What, before.Do, before.next, before.also, before.shorter
	}
}

// lacksEvidence reports whether no line shows the incident, because too little was recognised.
func (x *incident) lacksEvidence() bool { return x.Start.IsZero() && x.Proof.Source == "" }

// isSameInOtherGroup reports whether two incidents are the same problem in different groups.
func (x *incident) isSameInOtherGroup(o *incident) bool {
	if x.Verdict != o.Verdict || x.Open != o.Open || x.State != o.State || x.Cause != o.Cause || len(x.Nodes) != len(o.Nodes) {
		return false
	}
	return x.What == o.What || x.Cause != "" && isSubset(x.Nodes, o.Nodes)
}

// isOneFault reports whether two episodes have one cause at the same nodes and time.
func (x *incident) isOneFault(o *incident) bool {
	if x.Cause == "" || x.Cause != o.Cause || x.State || o.State || x.isListed && slices.Equal(x.Groups, o.Groups) {
		return false
	}
	isOpenInSameGroup := o.Open && slices.Equal(x.Groups, o.Groups)
	return x.overlaps(o) && (isOpenInSameGroup || slices.Equal(x.Nodes, o.Nodes))
}

// startupTime is how long a cluster takes to start, during which nodes cannot reach each other.
const startupTime = 5 * time.Second

// timeTolerance is how far the start or end of one incident may differ between diagnoses, as later lines move them.
const timeTolerance = 2 * time.Second

// overlaps reports whether two incidents overlap in time, or nearly.
func (x *incident) overlaps(o *incident) bool {
	if x.Start.IsZero() || o.Start.IsZero() {
		return x.Start.IsZero() && o.Start.IsZero()
	}
	before := func(a, b *incident) bool {
		return !a.Open && !a.End.IsZero() && a.End.Add(timeTolerance).Before(b.Start)
	}
	return !before(x, o) && !before(o, x)
}

// isSameAs reports whether a later diagnosis found the same incident.
func (x *incident) isSameAs(o *incident) bool {
	shared := slices.ContainsFunc(x.Groups, func(g string) bool { return slices.Contains(o.Groups, g) })
	isSameKind := x.State == o.State && (!x.State || x.Cause == o.Cause)

	// The first line of a repeated violation moves on as the oldest lines are dropped.
	isRepeated := x.State && slices.Equal(x.Nodes, o.Nodes)
	return shared && isSameKind && (isRepeated || x.overlaps(o))
}

// beginsWith reports whether two incidents begin at the same time, or nearly.
func (x *incident) beginsWith(o *incident) bool { return x.Start.Sub(o.Start).Abs() <= timeTolerance }
