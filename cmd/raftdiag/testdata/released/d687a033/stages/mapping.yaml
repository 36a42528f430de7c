fields:
  texts:
    amber: append_sent
    birch: append_received
    cedar: empty_append_sent
    dune: empty_append_received
    elm: response_sent
    fern: response_received
    gorse: accept_sent
    hazel: accept_received
    iris: rejection_sent
    juniper: rejection_received
    kelp: proposing
    larch: committed
    moss: progress
    nettle: sent
    oak: received
  types: {PUSH: AppendEntries, YEA: accept, NAY: rejection}
  keys: {upto: commit, who: peer}
