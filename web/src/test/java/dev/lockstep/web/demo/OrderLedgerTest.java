package dev.lockstep.web.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OrderLedgerTest {
  @ParameterizedTest
  @CsvSource({
    "1 3, 0, 0",
    "3 2 1, 0, 0",
    "1 2, 1, 0",
    "1 1, 1, 1",
    "1 2 2 3, 0, 1",
    "-1 1 3 4, 0, 2"
  })
  void onlyAnUnacknowledgedOrderMayBeMissingAndNoneMayRepeat(
      String stored, int missing, int surplus) {
    OrderLedger ledger = new OrderLedger();
    ledger.acknowledge(ledger.nextNumber());
    ledger.nextNumber();
    ledger.acknowledge(ledger.nextNumber());

    assertThat(ledger.compare(Arrays.stream(stored.split(" ")).map(Long::valueOf).toList()))
        .isEqualTo(new OrderLedger.Verdict(2, missing, surplus));
  }
}
