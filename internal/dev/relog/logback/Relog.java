import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import net.logstash.logback.encoder.LogstashEncoder;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.slf4j.spi.LoggingEventBuilder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.ObjectMapper;

/** Logs the event lines on standard input through Logback, with the node in the MDC and the rest as key-value pairs. */
final class Relog {
    private static final Logger LOG = (Logger) LoggerFactory.getLogger("com.example.raft.RaftNode");
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Gives each record the time of its event line. */
    private static final class ReplayAppender extends ConsoleAppender<ILoggingEvent> {
        Instant time;

        @Override
        protected void append(ILoggingEvent record) {
            ((LoggingEvent) record).setInstant(time);
            super.append(record);
        }
    }

    private final JsonNode event;

    private Relog(JsonNode event) {
        this.event = event;
    }

    public static void main(String[] args) {
        ReplayAppender appender = configure(switch (String.join(" ", args)) {
            case "json" -> new JsonEncoder();
            case "logstash" -> new LogstashEncoder();
            default -> throw new IllegalArgumentException("usage: Relog json|logstash");
        });

        MappingIterator<JsonNode> events = JSON.readerFor(JsonNode.class).readValues(System.in);
        events.forEachRemaining(event -> {
            appender.time = Instant.parse(event.required("time").asString());
            new Relog(event).log();
        });
    }

    private static ReplayAppender configure(Encoder<ILoggingEvent> encoder) {
        LoggerContext context = LOG.getLoggerContext();
        encoder.setContext(context);
        encoder.start();

        ReplayAppender appender = new ReplayAppender();
        appender.setContext(context);
        appender.setEncoder(encoder);
        appender.start();

        LOG.setAdditive(false);
        LOG.addAppender(appender);
        return appender;
    }

    private void log() {
        MDC.put("serverId", text("node"));
        switch (text("kind")) {
            case "sent" -> message().log("Sending message");
            case "received" -> message().log("Received message");
            case "boot" -> LOG.atInfo().addKeyValue("members", JSON.convertValue(event.at("/config/voters"), List.class))
                    .addKeyValue("term", number("term")).log("Starting Raft server");
            case "role" -> state().log("Role changed");
            case "state" -> state().addKeyValue("commitIndex", number("commit"))
                    .addKeyValue("appliedIndex", number("applied")).log("Server status");
            case "progress" -> LOG.atDebug().addKeyValue("followerId", text("peer")).addKeyValue("matchIndex", number("match"))
                    .addKeyValue("nextIndex", number("next")).log("Follower progress");
            case "proposed" -> LOG.atDebug().addKeyValue("logIndex", number("index"))
                    .addKeyValue("term", number("term")).log("Proposed entry");
            case "committed" -> LOG.atDebug().addKeyValue("commitIndex", number("last")).log("Advanced commit index");
            case "applied" -> LOG.atDebug().addKeyValue("logIndex", number("index")).log("Applied entry");
            case "proposal_timeout" -> LOG.atWarn().addKeyValue("logIndex", number("index")).log("Proposal timed out");
            case "stop" -> LOG.info("Shutting down");
            default -> throw new IllegalArgumentException("unknown kind of event: " + event);
        }
    }

    private LoggingEventBuilder state() {
        return LOG.atInfo().addKeyValue("role", text("role").toUpperCase(Locale.ROOT)).addKeyValue("term", number("term"))
                .addKeyValue("leaderId", text("lead").equals("0") ? null : text("lead"));
    }

    private LoggingEventBuilder message() {
        boolean isAccepted = !event.path("reject").asBoolean(false);
        return switch (text("type")) {
            case "MsgApp" -> header("APPEND_ENTRIES_REQUEST")
                    .addKeyValue("prevLogIndex", number("index")).addKeyValue("prevLogTerm", number("log_term"))
                    .addKeyValue("entriesCount", number("entries")).addKeyValue("leaderCommit", number("commit"));
            case "MsgAppResp" -> header("APPEND_ENTRIES_RESPONSE")
                    .addKeyValue("success", isAccepted).addKeyValue("lastLogIndex", number(isAccepted ? "index" : "hint"));
            case "MsgHeartbeat" -> header("HEARTBEAT_REQUEST").addKeyValue("leaderCommit", number("commit"));
            case "MsgHeartbeatResp" -> header("HEARTBEAT_RESPONSE");
            case "MsgVote" -> header("REQUEST_VOTE_REQUEST")
                    .addKeyValue("lastLogIndex", number("index")).addKeyValue("lastLogTerm", number("log_term"));
            case "MsgVoteResp" -> header("REQUEST_VOTE_RESPONSE").addKeyValue("granted", isAccepted);
            case "MsgProp" -> header("PROPOSE_REQUEST").addKeyValue("entriesCount", number("entries"));
            default -> throw new IllegalArgumentException("unknown type of message: " + event);
        };
    }

    private LoggingEventBuilder header(String type) {
        return LOG.atDebug().addKeyValue("messageType", type).addKeyValue("source", text("from"))
                .addKeyValue("destination", text("to")).addKeyValue("term", number("term"));
    }

    private String text(String key) {
        return event.required(key).asString();
    }

    private Long number(String key) {
        return event.has(key) ? event.get(key).asLong() : null;
    }
}
