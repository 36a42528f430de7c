//go:build ignore

package hooks

// The hooks name the types of the pre-vote, and must compile in a version without them.
//
//inject:keep
type (
	RequestPreVoteRequest  RequestVoteRequest
	RequestPreVoteResponse RequestVoteResponse
)
