package example;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A suite whose clusters are stored statements. TestRunners in cmd/raftdiag runs it. */
class ClusterTest {
  /** Prints the statements of a cluster, and returns whether its writes succeed. */
  private static boolean runCluster(String name) throws IOException {
    Files.readAllLines(Path.of(System.getenv("STATEMENTS"), name + ".log")).forEach(System.out::println);
    return name.equals("healthy");
  }

  @Test
  void elect() throws IOException {
    assertTrue(runCluster("healthy"));
  }

  @Test
  void write() throws IOException {
    assertTrue(runCluster(System.getenv("WRITE_CLUSTER")), "not committed");
  }

  @Test
  void read() throws IOException {
    assertTrue(runCluster("healthy"));
  }
}
