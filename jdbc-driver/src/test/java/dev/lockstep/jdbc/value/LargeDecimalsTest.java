package dev.lockstep.jdbc.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class LargeDecimalsTest {
  private static final int MANY = 10_000;

  @Test
  void tinyValuesRoundToZero() {
    assertThat(LargeDecimals.round(new BigDecimal("1e-999999999"), 2, RoundingMode.HALF_UP))
        .isEqualTo("0.00");
    assertThat(LargeDecimals.round(new BigDecimal("0.005"), 2, RoundingMode.HALF_UP))
        .isEqualTo("0.01");
  }

  @Test
  void zerosAtTheEndGoAsJavaTakesThemAway() {
    Random random = new Random(5);
    for (int i = 0; i < 2_000; i++) {
      String digits = digits(random, 1 + random.nextInt(60)) + "0".repeat(random.nextInt(200));
      BigDecimal value =
          new BigDecimal((random.nextBoolean() ? "-" : "") + digits)
              .movePointLeft(random.nextInt(300) - 50);
      assertThat(LargeDecimals.withoutZeros(value)).isEqualTo(value.stripTrailingZeros());
    }
    assertThat(LargeDecimals.withoutZeros(BigDecimal.ZERO.setScale(90))).isEqualTo(BigDecimal.ZERO);
  }

  @Test
  void aLongTextComparesAsItsNumberDoes() {
    Random random = new Random(6);
    for (int i = 0; i < 2_000; i++) {
      // Near a number that SQLite can keep, or halfway between two.
      double real = random.nextInt(1_000_000) / 64.0;
      String half = new BigDecimal(real).add(new BigDecimal(Math.ulp(real) / 2)).toPlainString();
      String beginning = random.nextBoolean() ? half : new BigDecimal(real).toPlainString();
      String text =
          "0".repeat(random.nextInt(1_000))
              + beginning
              + (beginning.indexOf('.') < 0 ? "." : "")
              + "0".repeat(random.nextInt(1_500))
              + List.of("", "1", "05").get(random.nextInt(3))
              + List.of("", "e3", "E-7").get(random.nextInt(3));
      BigDecimal value = new BigDecimal(text);
      BigDecimal near = LargeDecimals.near(text);
      assertThat(near.doubleValue()).as(text).isEqualTo(value.doubleValue());
      assertThat(near.compareTo(new BigDecimal(value.doubleValue())))
          .as(text)
          .isEqualTo(value.compareTo(new BigDecimal(value.doubleValue())));
      assertThat(LargeDecimals.near("-" + text)).isEqualTo(near.negate());
    }
  }

  @Test
  void whatIsNoNumberIsNone() {
    for (String text : List.of("1.2.3", "1-2", "1e2e3", "e", "1e", "1e99999999999")) {
      assertThatThrownBy(() -> LargeDecimals.near("0".repeat(MANY) + text))
          .isInstanceOf(NumberFormatException.class);
    }
  }

  /** Stripping the zeros by one division each, as the JDK does, would take a minute. */
  @Test
  @Timeout(20)
  void hundredsOfThousandsOfZerosGoAtOnce() {
    BigDecimal value = BigDecimal.ONE.setScale(300_000);

    assertThat(LargeDecimals.withoutZeros(value)).isEqualTo(BigDecimal.ONE);
  }

  @Test
  void aNumberOfThousandsOfDigitsIsWhatItWas() {
    String text = "1." + "0".repeat(MANY - 10);
    assertThat(LongDecimal.of(text)).isEqualTo(text);
    assertThat(Parameters.ofDecimal(new BigDecimal(text))).isEqualTo(1L);
    assertThat(LongDecimal.of(text + "1"))
        .isEqualTo(new LongDecimal(LargeDecimals.near(text + "1"), text + "1", true));
  }

  private static String digits(Random random, int count) {
    StringBuilder digits = new StringBuilder().append(1 + random.nextInt(9));
    while (digits.length() < count) {
      digits.append(random.nextInt(10));
    }
    return digits.toString();
  }
}
