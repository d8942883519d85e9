package dev.lockstep.server.log.jraft.internals;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

final class EngineVersionTest {
  @Test
  void theBuildHasTheVersionThatNodesAskFor() throws IOException {
    assertThat(EngineVersion.onClassPath()).isEqualTo(EngineVersion.TESTED);
  }
}
