package example;

import java.io.IOException;
import org.junit.jupiter.api.Test;

abstract class Contract {
  @Test
  void commits() throws IOException {
    Cluster.play("case_inherited");
  }
}

class InheritedTest extends Contract {}
