// Package servers has no code. The packages below it judge the evidence that has no Raft messages: servers' own logs, status outputs
// and data directories.
//
//	serverlogs             the judge of servers' own logs, which runs the next three
//	serverlogs/history     who the members are, when they ran and who led
//	serverlogs/patterns    the incidents and causes that no single line shows
//	serverlogs/conditions  the state, the cause and the first step at the end of the logs
//	members                the member table, and the present state of each process, link and leadership
//	statuses               the judge of status outputs and metrics
//	stored                 the judge of data directories, as internal/input/datadir reads them
//
// These judges word their own claims, each with a state and a headline. Package decision ranks them.
//
// Of the other groups of hypotheses/internal, it may import only shared.
package servers
