package dev.lockstep.sql.runtime.function;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FeedFunctionsTest {
  private final Random random = new Random(1);

  @Test
  void realsKeepTheirSpelling() {
    assertThat(Stream.of(19.99, 100.0, -0.0, 1e-7, 2e23, -1 / 0.0).map(FeedFunctions::json))
        .containsExactly("19.99", "100.0", "-0.0", "1E-7", "2E+23", "-9.0E999");
  }

  @Test
  void everyDoubleReadsBackExactly() {
    random
        .longs(10_000)
        .mapToDouble(Double::longBitsToDouble)
        .filter(Double::isFinite)
        .forEach(
            value -> assertThat(Double.parseDouble(FeedFunctions.json(value))).isEqualTo(value));
  }

  @Test
  void decimalsOfFifteenDigitsKeepTheirDigits() {
    for (int i = 0; i < 10_000; i++) {
      BigDecimal decimal = BigDecimal.valueOf(random.nextLong() % 1_000_000_000_000_000L, i % 16);
      String json = FeedFunctions.json(Double.parseDouble(decimal.toString()));
      assertThat(new BigDecimal(json)).isEqualByComparingTo(decimal);
    }
  }
}
