package history

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// findAddresses records when each member was first and last connected, and its address changes.
func (h *History) findAddresses() {
	h.FirstConnectedAt = slices.Repeat([]model.Stamp{Forever}, len(h.Members))
	h.LastConnectedAt = slices.Repeat([]model.Stamp{-Forever}, len(h.Members))
	at := map[*Member]string{}
	move := func(f *Fact, words []string) {
		for _, w := range words[min(1, len(words)):] {
			m := h.ByAlias[w]
			if m == nil || KindOf(w) != AddressAlias {
				continue
			}
			if old, ok := at[m]; ok && old != w {
				h.AddressChanges[m] = append(h.AddressChanges[m], f)
			}
			at[m] = w
		}
	}

	for _, f := range h.Facts {
		if f.Sign == model.LinkUp && f.IsAboutPeer() {
			h.LastConnectedAt[f.About.Index] = f.At
		}
		if f.isPeerConnection() {
			h.FirstConnectedAt[f.About.Index] = min(h.FirstConnectedAt[f.About.Index], f.At)
		}
		if f.Symptom == nil || f.What() == model.Connection ||
			!f.HasSign(model.NamesItself, model.NamesPeer, model.Membership, model.StartedUp) {
			continue
		}
		move(f, f.Symptom.Self)
		move(f, f.Symptom.Peer)
		for _, x := range f.Symptom.Members {
			move(f, x.Words)
		}
	}
}

// connectsToAllVoters reports whether some log shows a start followed by a connection to every other known voter. The known
// voters are then complete, even though no line lists them.
func (h *History) connectsToAllVoters() bool {
	voters, _ := h.Voters("")
	return slices.ContainsFunc(voters, func(m *Member) bool {
		if len(h.Runs[m.Index]) == 0 {
			return false
		}
		met := map[*Member]bool{m: true}
		for _, f := range Between(h.FactsBy[m.Index], h.Runs[m.Index][0].At, Forever) {
			met[f.About] = met[f.About] || f.Sign == model.LinkUp
		}
		return !slices.ContainsFunc(voters, func(n *Member) bool { return !met[n] })
	})
}

// RunsAfter reports whether a member logs, or another node reaches it, after a line that reports it missing.
func (h *History) RunsAfter(m *Member, missed *Fact) bool {
	return h.IsAligned && m.LastLineAt() > missed.End ||
		slices.ContainsFunc(Between(h.Reached[m.Index], missed.End, Forever), func(f *Fact) bool {
			isLater := f.Seq > missed.Seq && (h.IsAligned || f.By == missed.By)
			return isLater && f.isPeerConnection()
		})
}

// IsConnectedSince reports whether a peer has logged a connection to m since the given time.
func (h *History) IsConnectedSince(m *Member, at model.Stamp) bool {
	return h.LastConnectedAt[m.Index] >= at
}

// FindOutdatedEntry compares the address with which a member last started with its entry in the stored member list.
// It returns both lines if they differ, and otherwise nil.
func (h *History) FindOutdatedEntry(m *Member) (start, entry *Fact) {
	for _, f := range h.FactsBy[m.Index] {
		switch {
		case !f.HasSign(model.StartedUp, model.NamesItself) || f.OwnAddress() == "":
		case f.Sign == model.StartedUp:
			start, entry = f, nil
		case f.What() == "" || f.What() == "address": // the other lines repeat its settings
			entry = f
		}
	}

	if start == nil || entry == nil || slices.Contains(start.Symptom.Self, entry.OwnAddress()) {
		return nil, nil
	}
	return start, entry
}

// OwnAddress returns the address that a line gives for its own node, or the empty string.
func (f *Fact) OwnAddress() string {
	if f.Symptom != nil {
		if i := slices.IndexFunc(f.Symptom.Self, func(w string) bool { return KindOf(w) == AddressAlias }); i >= 0 {
			return f.Symptom.Self[i]
		}
	}
	return ""
}
