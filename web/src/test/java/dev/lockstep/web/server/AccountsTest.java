package dev.lockstep.web.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.access.LoginDelays;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AccountsTest {
  @Test
  void passwordThatNoNodeCanCheckDoesNotCountAsWrong() throws Exception {
    try (Socket notListening = new Socket()) {
      notListening.bind(new InetSocketAddress("127.0.0.1", 0));
      ClusterAddress cluster =
          new ClusterAddress(List.of("127.0.0.1:" + notListening.getLocalPort()), null);
      LoginDelays delays = new LoginDelays();
      Accounts accounts = new Accounts(cluster, false, Duration.ofMinutes(1), delays);

      assertThatThrownBy(() -> accounts.logIn(UserPassword.of("ann", "secret"), "", "here", false))
          .isInstanceOfSatisfying(HttpException.class, e -> assertThat(e.status()).isEqualTo(503));

      assertThat(delays.failures("here", "ann")).isZero();
    }
  }
}
