package parser

// WithFilter returns options with the filter on or off, and with a window that a short log fills.
func WithFilter(o Options, isOn bool) Options {
	o.parsesAll, o.window, o.block = !isOn, 200, 1<<13
	return o
}
