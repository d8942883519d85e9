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

  @Test
  void shortcutsGiveTheDigitsOfExactArithmetic() {
    for (int i = 0; i < 50_000; i++) {
      double ten = Math.pow(10, i % 18 - 5);
      double two = Math.scalb(1.0, i % 56 - 16);
      for (double value :
          new double[] {
            -random.nextDouble() * ten,
            (float) (random.nextDouble() * ten),
            ten + (i % 7 - 3) * Math.ulp(ten),
            two + (i % 5 - 2) * Math.ulp(two) / 2
          }) {
        assertThat(ShortDecimal.of(value)).isEqualByComparingTo(ShortDecimal.ofAnySize(value));
      }
    }
  }
}
