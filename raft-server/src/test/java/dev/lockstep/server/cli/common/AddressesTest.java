package dev.lockstep.server.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.cli.Main;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

final class AddressesTest {
  /** Who copies an address from the status into a command or a URL reaches the node. */
  @Test
  void whatIsShownCanBeGivenAgain() {
    assertThat(Addresses.text("db1", 7400)).isEqualTo("db1:7400");
    assertThat(Addresses.text("::1", 7400)).isEqualTo("[::1]:7400");
    assertThat(Addresses.parse(Main.commandLine(), "[::1]:7400"))
        .isEqualTo(new InetSocketAddress("::1", 7400));
  }
}
