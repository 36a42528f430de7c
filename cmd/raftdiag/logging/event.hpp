#include <chrono>
#include <cstdint>
#include <cstdio>
#include <ctime>
#include <string>

inline void raft_line(uint64_t node, const std::string& kind, uint64_t term, std::string text, const std::string& more) {
    using namespace std::chrono;
    auto us = duration_cast<microseconds>(system_clock::now().time_since_epoch()).count();
    std::time_t seconds = us / 1000000;
    std::tm utc{};
    gmtime_r(&seconds, &utc); // on Windows: gmtime_s(&utc, &seconds)
    char date[32], micros[16];
    std::strftime(date, sizeof date, "%Y-%m-%dT%H:%M:%S", &utc);
    std::snprintf(micros, sizeof micros, ".%06dZ", int(us % 1000000));
    for (char& c : text)
        if (static_cast<unsigned char>(c) < 0x20 || c == '"' || c == '\\') c = ' ';
    std::string line = std::string("{\"time\":\"") + date + micros + "\",\"node\":\"" + std::to_string(node) + "\",\"kind\":\"" + kind +
        "\",\"term\":" + std::to_string(term) + ",\"text\":\"" + text + "\"" + more + "}\n";
    std::fwrite(line.data(), 1, line.size(), stdout);
    std::fflush(stdout);
}

// Logs a message; peer is the other node. Pass leaderCommit as commit for a MsgApp, and -1 otherwise or if unknown.
inline void raft_message(uint64_t node, const std::string& kind, const std::string& type, uint64_t peer, uint64_t term, uint64_t index,
                         uint64_t log_term, uint64_t entries, int64_t commit, bool reject, const std::string& text) {
    bool arrives = kind == "received" || kind == "step_failed";
    raft_line(node, kind, term, text, ",\"index\":" + std::to_string(index) + ",\"type\":\"" + type + "\",\"from\":\"" + std::to_string(arrives ? peer : node) +
        "\",\"to\":\"" + std::to_string(arrives ? node : peer) + "\",\"entries\":" + std::to_string(entries) +
        (type == "MsgApp" || type == "MsgVote" || type == "MsgPreVote" ? ",\"log_term\":" + std::to_string(log_term) : "") +
        ",\"reject\":" + (reject ? "true" : "false") + (type == "MsgApp" && commit >= 0 ? ",\"commit\":" + std::to_string(commit) : ""));
}

// Logs a local event.
inline void raft_fact(uint64_t node, const std::string& kind, uint64_t term, uint64_t index, const std::string& text) {
    raft_line(node, kind, term, text, (index > 0 ? ",\"index\":" + std::to_string(index) : "") +
        (kind == "appended" ? ",\"last\":" + std::to_string(index) : ""));
}

// Logs boot or hardstate. vote is votedFor, or -1 for none; last is the last log index.
inline void raft_state(uint64_t node, const std::string& kind, uint64_t term, int64_t vote, uint64_t last) {
    // The format writes 0 for no vote, and omits a vote for node 0.
    raft_line(node, kind, term, "", ",\"last\":" + std::to_string(last) +
        (vote == 0 ? "" : ",\"vote\":\"" + std::to_string(vote < 0 ? 0 : vote) + "\""));
}
