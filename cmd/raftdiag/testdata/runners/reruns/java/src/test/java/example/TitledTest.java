package example;

import java.io.IOException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Election")
class TitledTest {
  @Test
  @DisplayName("leads")
  void hasLeader() throws IOException {
    Cluster.play("case_title");
  }
}
