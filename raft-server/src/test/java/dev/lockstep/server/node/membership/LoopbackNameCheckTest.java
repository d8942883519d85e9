package dev.lockstep.server.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LoopbackNameCheckTest {
  private static final List<Member> MEMBERS =
      List.of(new Member("n1", "db1", 7410, 7400), new Member("n2", "db2", 7410, 7400));

  private static final NodeConfig CONFIG = new NodeConfig("c", "n1", MEMBERS, Path.of("unused"));

  private static Optional<String> trouble(NodeConfig config, String own, String other) {
    Map<String, String> hosts = Map.of("db1", own, "db2", other);
    return LoopbackNameCheck.trouble(
        config, MEMBERS.subList(1, 2), host -> InetAddress.getByName(hosts.get(host)));
  }

  @Test
  void aNameThatStandsForThisMachineAloneIsTold() {
    assertThat(trouble(CONFIG, "127.0.1.1", "10.0.0.2"))
        .hasValueSatisfying(why -> assertThat(why).contains("db1", "127.0.1.1", "/etc/hosts"));
  }

  @Test
  void aClusterOnOneMachineAndOneWithOtherAddressesAreFine() {
    assertThat(trouble(CONFIG, "127.0.0.1", "127.0.0.1")).isEmpty();
    assertThat(trouble(CONFIG, "10.0.0.1", "10.0.0.2")).isEmpty();
    assertThat(trouble(CONFIG.withNodeBind("0.0.0.0"), "127.0.1.1", "10.0.0.2")).isEmpty();
  }
}
