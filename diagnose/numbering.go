package diagnose

// ShiftsIndexes reports whether the timelines have each index plus 1, because the program's first entry has index 0.
func (l *Logs) ShiftsIndexes() bool {
	if l.Result.ShiftsIndexes() {
		return true
	}

	// Event lines say that themselves, and the groups of one program count alike.
	groups := l.Timelines.Groups()
	if len(groups) == 0 {
		return false
	}
	lives := l.Timelines.Build(groups[0])
	return len(lives) > 0 && lives[0].Logged(0) < 0
}
