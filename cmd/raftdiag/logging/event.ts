/** Logs a message; peer is the other node. Pass leaderCommit as commit for a MsgApp, and -1 otherwise or if unknown. */
export function raftMessage(node: number, kind: string, type: string, peer: number, term: number, index: number,
  logTerm: number, entries: number, commit: number, reject: boolean, text: string) {
  const arrives = kind === "received" || kind === "step_failed";
  const [from, to] = arrives ? [peer, node] : [node, peer];
  const known = type === "MsgApp" && Number.isInteger(commit) && commit >= 0 ? { commit } : {};
  const log_term = ["MsgApp", "MsgVote", "MsgPreVote"].includes(type) ? logTerm : undefined;
  raftLine(node, kind, term, text, { index, log_term, type, from: String(from), to: String(to), entries, reject, ...known });
}

/** Logs a local event. */
export function raftFact(node: number, kind: string, term: number, index: number, text: string) {
  raftLine(node, kind, term, text, { index: index || undefined, last: kind === "appended" ? index : undefined });
}

/** Logs boot or hardstate. vote is votedFor, or -1 for none; last is the last log index. */
export function raftState(node: number, kind: string, term: number, vote: number, last: number) {
  // The format writes 0 for no vote, and omits a vote for node 0.
  raftLine(node, kind, term, "", { last, vote: vote === 0 ? undefined : String(Math.max(vote, 0)) });
}

function raftLine(node: number, kind: string, term: number, text: string, more: object) {
  const time = new Date(performance.timeOrigin + performance.now()).toISOString();
  console.log(JSON.stringify({ time, node: String(node), kind, term, text, ...more }));
}
