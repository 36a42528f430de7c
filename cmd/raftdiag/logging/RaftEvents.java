import java.time.Instant;

final class RaftEvents {
    /** Logs a message; peer is the other node. Pass leaderCommit as commit for a MsgApp, and -1 otherwise or if unknown. */
    static void raftMessage(long node, String kind, String type, long peer, long term, long index, long logTerm, long entries,
            long commit, boolean reject, String text) {
        boolean arrives = kind.equals("received") || kind.equals("step_failed");
        long from = arrives ? peer : node;
        long to = arrives ? node : peer;
        raftLine(node, kind, term, text, ",\"index\":" + index + ",\"type\":\"" + type + "\",\"from\":\"" + from + "\",\"to\":\"" + to
                + "\",\"entries\":" + entries + ",\"reject\":" + reject
                + (type.matches("MsgApp|MsgVote|MsgPreVote") ? ",\"log_term\":" + logTerm : "")
                + (type.equals("MsgApp") && commit >= 0 ? ",\"commit\":" + commit : ""));
    }

    /** Logs a local event. */
    static void raftFact(long node, String kind, long term, long index, String text) {
        raftLine(node, kind, term, text, (index > 0 ? ",\"index\":" + index : "") + (kind.equals("appended") ? ",\"last\":" + index : ""));
    }

    /** Logs boot or hardstate. vote is votedFor, or -1 for none; last is the last log index. */
    static void raftState(long node, String kind, long term, long vote, long last) {
        // The format writes 0 for no vote, and omits a vote for node 0.
        raftLine(node, kind, term, "", ",\"last\":" + last + (vote == 0 ? "" : ",\"vote\":\"" + Math.max(vote, 0) + "\""));
    }

    private static void raftLine(long node, String kind, long term, String text, String more) {
        String plain = String.valueOf(text).replaceAll("[\\p{Cntrl}\"\\\\]", " ");
        System.out.println("{\"time\":\"" + Instant.now() + "\",\"node\":\"" + node + "\",\"kind\":\"" + kind
                + "\",\"term\":" + term + ",\"text\":\"" + plain + "\"" + more + "}");
    }
}
