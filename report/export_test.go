package report

// The external tests build their inputs with these.
const (
	ElectionTopic = electionTopic
	ErrorTopic    = errorTopic
	StepSent      = stepSent
	StepReceived  = stepReceived
)
