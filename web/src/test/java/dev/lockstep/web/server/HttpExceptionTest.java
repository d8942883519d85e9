package dev.lockstep.web.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HttpExceptionTest {
  @ParameterizedTest
  @CsvSource({
    "40001, 503, UNAVAILABLE",
    "24000, 503, UNAVAILABLE",
    "08006, 503, UNAVAILABLE",
    "42601, 400, BAD_REQUEST"
  })
  void onlyTransientFailuresInviteARetry(String sqlState, int status, String code) {
    HttpException error = HttpException.ofSqlState(sqlState, "failed");

    assertThat(error.status()).isEqualTo(status);
    assertThat(new String(error.body(), UTF_8)).contains(code, sqlState);
  }
}
