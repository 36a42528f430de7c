fields:
  keys: {args.After: prev_log_index, who: peer, key: ignore}
  types: {PUSH: AppendEntries, PUSHED: AppendEntriesResponse}
  texts: {shipped: sent, landed: received}
  nodes: {'10.0.0.1:7000': '1', '10.0.0.2:7000': '2', '10.0.0.3:7000': '3'}
