package example;

import java.io.IOException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class NestedTest {
  @Test
  void passes() throws IOException {
    Cluster.play("");
  }

  @Nested
  class Split {
    @Test
    void heals() throws IOException {
      Cluster.play("case_nested");
    }
  }

  @Nested
  @DisplayName("after a restart")
  class Restart {
    @Test
    void recovers() throws IOException {
      Cluster.play("case_nested_title");
    }
  }
}
