import com.alipay.sofa.jraft.*;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.*;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.sun.net.httpserver.*;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/** A replicated counter on SOFAJRaft; see ../../libraries.go. It logs only what the library does. */
public class Counter extends StateMachineAdapter {
    private long count;

    @Override
    public void onApply(Iterator entries) {
        for (; entries.hasNext(); entries.next()) {
            count++;
            if (entries.done() != null) {
                entries.done().run(Status.OK());
            }
        }
    }

    private static void respond(HttpExchange request, int code, Object body) {
        try (request) {
            request.sendResponseHeaders(code, 0);
            request.getResponseBody().write(body.toString().getBytes());
        } catch (IOException e) {
            // The client has timed out, and counts the write as failed.
        }
    }

    /** The arguments are DIR CLIENT-ADDRESS OWN-ADDRESS ADDRESS,... */
    public static void main(String[] args) throws IOException {
        NodeOptions options = new NodeOptions();
        options.setFsm(new Counter());
        options.setElectionTimeoutMs(3000);
        options.setLogUri(args[0] + "/log");
        options.setRaftMetaUri(args[0] + "/meta");
        options.setInitialConf(JRaftUtils.getConfiguration(args[3]));
        RaftGroupService service = new RaftGroupService("counter", JRaftUtils.getPeerId(args[2]), options);
        Node node = service.start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            service.shutdown();
            try {
                service.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
        PeerId client = JRaftUtils.getPeerId(args[1]);
        HttpServer http = HttpServer.create(new InetSocketAddress(client.getIp(), client.getPort()), 0);
        http.createContext("/status", request -> respond(request, 200, node.isLeader()));
        http.createContext("/put", request ->
            node.apply(new Task(ByteBuffer.wrap(new byte[1]), status -> respond(request, status.isOk() ? 200 : 503, status))));
        http.start();
    }
}
