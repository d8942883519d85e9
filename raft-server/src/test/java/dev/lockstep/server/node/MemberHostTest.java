package dev.lockstep.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.lockstep.server.node.NodeConfig.Member;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MemberHostTest {
  @ParameterizedTest
  @ValueSource(strings = {"::1", "2001:DB8::1", "fe80::1%1", "64:ff9b::10.0.0.1"})
  void ipv6AddressIsKeptAsWritten(String host) {
    assertThat(Member.parse("n1=[" + host + "]:7410:7400").host()).isEqualTo(host);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[::ffff:10.0.0.1]",
        "[::ffff:a00:1]",
        "[1:2]",
        "db1:7420",
        "[::1%nosuch]",
        "[::1%]"
      })
  void hostThatTheLogCannotReadBackIsRefused(String host) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Member.parse("n1=" + host + ":7410:7400"))
        .withMessageContaining("not an IPv6 address");
  }
}
