mapping:
  first_index: 0
  every: ['^{time}', ' n{node} ']
  rules:
    - {is: start, text: 'up voters=[{voters}] term={term} last={last_index}'}
    - {is: role, text: 'now {role} term={term}'}
    - {is: proposal, text: 'queued index={index} term={term}'}
    - {is: heartbeat_sent, text: 'ping to {peer} term={term}'}
    - {is: heartbeat_received, text: 'ping from {peer} term={term}'}
    - {is: heartbeat_response_sent, text: 'pong to {peer} term={term}'}
    - {is: heartbeat_response_received, text: 'pong from {peer} term={term}'}
    - {is: append_created, text: 'made append for {peer} term={term} prev={prev} n={entries} commit={commit}'}
    - {is: append_sent, text: 'append to {peer} term={term} prev={prev} n={entries} commit={commit}'}
    - {is: append_received, text: 'append from {peer} term={term} prev={prev} n={entries} commit={commit}'}
    - {is: append_stepped, text: 'took append of {peer} term={term} prev={prev} n={entries} commit={commit}'}
    - {is: response_created, text: 'made reply for {peer} term={term} ok={ok} match={match}'}
    - {is: response_sent, text: 'reply to {peer} term={term} ok={ok} match={match}'}
    - {is: response_received, text: 'reply from {peer} term={term} ok={ok} match={match}'}
    - {is: response_stepped, text: 'took reply of {peer} term={term} ok={ok} match={match}'}
    - {is: match, text: 'peer {peer} at {match} in {state} paused={paused} active={recent_active} inflight={inflight} snapshot={pending_snapshot}'}
