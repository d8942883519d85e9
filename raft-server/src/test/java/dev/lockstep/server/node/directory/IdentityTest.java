package dev.lockstep.server.node.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.History;
import java.util.Properties;
import org.junit.jupiter.api.Test;

final class IdentityTest {
  private static final Identity FOUNDER =
      new Identity("shop", "n1", History.founded("first", 5), "disk", false, false, false);

  @Test
  void historySurvivesARestart() {
    Identity recovered = FOUNDER.goingOnAlone();
    Properties file = new Properties();

    recovered.write(file);

    assertThat(Identity.read(file)).isEqualTo(recovered);
  }

  @Test
  void formerIdsOfAnOlderVersionAreReplacedAncestors() {
    Identity once = FOUNDER.goingOnAlone();
    Identity twice = once.goingOnAlone();
    Properties file = new Properties();
    twice.write(file);
    file.remove("history");

    Identity read = Identity.read(file);

    assertThat(file).containsEntry("cluster.formerIds", "first " + once.clusterId());
    assertThat(read.label()).isEqualTo(twice.label());
    assertThat(read.history().replaces(FOUNDER.history())).isTrue();
    assertThat(read.formerIds()).isEqualTo(twice.formerIds());
  }
}
