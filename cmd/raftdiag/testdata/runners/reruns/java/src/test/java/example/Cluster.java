package example;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The classes beside this one have failures whose names are hard to select. TestReruns in cmd/raftdiag runs them. */
class Cluster {
  /** Prints the statements of a cluster, and fails unless its case is empty. */
  static void play(String name) throws IOException {
    Path folder = Path.of(System.getenv("STATEMENTS"));
    Files.readAllLines(folder.resolve(name.isEmpty() ? "healthy.log" : "stuck.log")).forEach(System.out::println);
    if (!name.isEmpty()) {
      Files.writeString(folder.resolve("ran").resolve(name), "");
      throw new AssertionError(name);
    }
  }
}
