mapping:
  file: 'box{node}.log'
  time: ms
  first_index: 0
  words: {nope: true, L: leader}
  names: {'10.0.0.2:7000': '2'}
  every: ['^{time} ']
  rules:
    - {is: context, text: 'listening on {alias}'}
    - {is: start, text: 'up with {voters}'}
    - {is: role, text: 'hat {role} in {term}'}
    - {is: ignore, text: 'dry run'}
    - {is: proposal, text: 'order {_} taken {} as {index}', unless: again}
    - {is: append_sent, text: 'ship to {peer} after {prev}', count: '<item>', carry: [term]}
    - {is: append_sent, text: 'ship to everybody from {prev-1} through {last}', set: {peer: all}, carry: [term]}
    - {is: response_received, text: 'receipt.from={peer}', maybe: 'receipt.says={reject}', set: {ok: true}}
    - {is: match, text: tally, each: '({peer} at {match})'}
    - {is: [commit, applied], text: ['re:sealed #(?P<commit>\d+)', 'ran {index}$']}
