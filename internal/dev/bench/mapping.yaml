mapping:
  every: ['^time={time}', 'node={node} group={group}']
  rules:
    - is: append_sent
      text: ['sending message', 'peer={peer} type=AppendEntries term={term} prev_log_index={prev} prev_log_term={prev_term} entries={entries} commit={commit}']
    - is: append_received
      text: ['received message', 'peer={peer} type=AppendEntries term={term} prev_log_index={prev} prev_log_term={prev_term} entries={entries} commit={commit}']
    - is: response_sent
      text: ['sending message', 'peer={peer} type=AppendEntriesReply term={term} success={ok} match={match}']
    - is: response_received
      text: ['received message', 'peer={peer} type=AppendEntriesReply term={term} success={ok} match={match}']
    - is: heartbeat_sent
      text: ['sending message', 'peer={peer} type=Heartbeat term={term}']
    - is: heartbeat_received
      text: ['received message', 'peer={peer} type=Heartbeat term={term}']
    - is: heartbeat_response_sent
      text: ['sending message', 'peer={peer} type=HeartbeatReply term={term}']
    - is: heartbeat_response_received
      text: ['received message', 'peer={peer} type=HeartbeatReply term={term}']
    - is: vote_sent
      text: ['sending message', 'peer={peer} type=RequestVote term={term} last_log_index={last_index} last_log_term={last_term}']
    - is: vote_received
      text: ['received message', 'peer={peer} type=RequestVote term={term} last_log_index={last_index} last_log_term={last_term}']
    - is: vote_response_sent
      text: ['sending message', 'peer={peer} type=RequestVoteReply term={term} granted={ok}']
    - is: vote_response_received
      text: ['received message', 'peer={peer} type=RequestVoteReply term={term} granted={ok}']
    - {is: match, text: 'msg=progress {} peer={peer} match={match} next={next}'}
    - {is: commit, text: 'msg=committed {} commit={commit}'}
    - {is: applied, text: 'msg=applied {} index={index}'}
    - {is: proposal, text: 'msg=proposing'}
    - {is: proposal, text: 'msg=proposed {} index={index} term={term}'}
    - {is: proposal_done, text: 'proposal done{} index={index}'}
    - {is: proposal_failed, text: 'proposal failed{} index={index} error="{error}"'}
    - {is: role, text: 'role changed{} role={role} term={term}'}
    - {is: start, text: 'starting node{} term={term} last_index={last_index} {} voters={voters}'}
