package example;

import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class SetUpTest {
  @BeforeAll
  static void start() throws IOException {
    Cluster.play("case_setup");
  }

  @Test
  void unreached() {}
}
