package dev.lockstep.cli.login;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DatabaseUrlTest {
  @ParameterizedTest
  @CsvSource({
    "db1:7400, jdbc:lockstep://db1:7400/shop",
    "db1/crm, jdbc:lockstep://db1/crm",
    "db1?sslrootcert=/etc/ca.pem, jdbc:lockstep://db1/shop?sslrootcert=/etc/ca.pem",
    "db1/crm?user=ann, jdbc:lockstep://db1/crm?user=ann",
    "jdbc:lockstep://db1/crm, jdbc:lockstep://db1/crm"
  })
  void whatIsMissingIsAdded(String given, String url) {
    assertThat(DatabaseUrl.of(given)).isEqualTo(url);
  }
}
