package example;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoundsTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "case_parameter"})
  void round(String name) throws IOException {
    Cluster.play(name);
  }
}
