package m

var Off, Fired, Seen [8192]bool

func And(id int, v bool) bool {
	Seen[id] = true
	if !v {
		Fired[id] = true
	}
	return v || Off[id]
}

func Or(id int, v bool) bool {
	Seen[id] = true
	if v {
		Fired[id] = true
	}
	return v && !Off[id]
}

var IDs = map[string]int{}
var Names []map[string]any

func Skip(name string, fired bool) bool {
	id, ok := IDs[name]
	if !ok {
		id = len(IDs)
		IDs[name] = id
		Names = append(Names, map[string]any{"Says": name})
	}
	Fired[id] = Fired[id] || fired
	return Off[id]
}
