import json
import sys
from datetime import UTC, datetime


def raft_message(
    node: object,
    kind: str,
    type: str,
    peer: object,
    term: int,
    index: int,
    log_term: int,
    entries: int,
    commit: int | None,
    reject: bool,
    text: str = "",
) -> None:
    """Log a message; peer is the other node. Pass leaderCommit as commit for a MsgApp, and -1 otherwise or if unknown."""
    arrives = kind in ("received", "step_failed")
    source, target = (peer, node) if arrives else (node, peer)
    more = {"index": index, "type": type, "from": str(source), "to": str(target), "entries": entries, "reject": reject}
    if type in ("MsgApp", "MsgVote", "MsgPreVote"):
        more["log_term"] = log_term
    if type == "MsgApp" and commit is not None and commit >= 0:
        more["commit"] = commit
    _raft_line(node, kind, term, text, **more)


def raft_fact(node: object, kind: str, term: int, index: int, text: str = "") -> None:
    """Log a local event."""
    more = {"index": index} if index else {}
    if kind == "appended":
        more["last"] = index
    _raft_line(node, kind, term, text, **more)


def raft_state(node: object, kind: str, term: int, vote: object, last: int) -> None:
    """Log boot or hardstate. vote is votedFor, or None or -1 for none; last is the last log index."""
    # The format writes 0 for no vote, and omits a vote for node 0.
    more = {} if str(vote) == "0" else {"vote": "0" if vote in (None, -1) else str(vote)}
    _raft_line(node, kind, term, "", last=last, **more)


def _raft_line(node: object, kind: str, term: int, text: object, **more: object) -> None:
    now = datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%S.%fZ")
    line = {"time": now, "node": str(node), "kind": kind, "term": term, "text": str(text), **more}
    sys.stdout.write(json.dumps(line) + "\n")
    sys.stdout.flush()
