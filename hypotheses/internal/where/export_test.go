package where

var (
	PendingWhy      = (*Entry).pendingWhy
	EveryoneMatches = (*Entry).everyoneMatches
	IsSendUnseen    = (*Entry).isSendUnseen
)
