package dev.lockstep.sql.runtime.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class WideDecimalPropertyTest {
  /** Indexes hold these forms. */
  @Test
  void storedFormsNeverChange() throws InvalidValueException {
    BigDecimal value = new BigDecimal("-1.234567890123456700");

    assertThat(WideDecimal.stored(value)).isEqualTo("-1.2345678901234567");
    assertThat(WideDecimal.head(value)).isEqualTo(-1.23456789012346);
    assertThat(WideDecimal.tail(value)).isEqualTo("N499887654321098765432~");
    assertThat(WideDecimal.key(value.negate())).isEqualTo("P500112345678901234567");
    assertThat(WideDecimal.stored(new BigDecimal("9223372036854775807.0")))
        .isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void hugeExponentIsRefusedWithoutWritingItsDigits() {
    for (String text : List.of("1E+1000", "1E-1001", "1E+999999999")) {
      assertThatThrownBy(() -> WideDecimal.stored(new BigDecimal(text)))
          .hasMessageContaining("more than 1000 digits");
    }
  }

  @Test
  void pairsAndKeysSortAsTheValuesDo() throws InvalidValueException {
    long seed = new Random().nextLong();
    List<BigDecimal> values = neighbours(new Random(seed));
    values.sort(null);
    for (int i = 1; i < values.size(); i++) {
      BigDecimal low = values.get(i - 1);
      BigDecimal high = values.get(i);
      String what = low + " and " + high + " of seed " + seed;
      int byHead = exact(WideDecimal.head(low)).compareTo(exact(WideDecimal.head(high)));
      int byPair = byHead != 0 ? byHead : WideDecimal.tail(low).compareTo(WideDecimal.tail(high));

      assertThat(Integer.signum(byPair)).as(what).isEqualTo(low.compareTo(high));
      assertThat(Integer.signum(WideDecimal.key(low).compareTo(WideDecimal.key(high))))
          .as(what)
          .isEqualTo(low.compareTo(high));
      assertThat(WideDecimal.ofKey(WideDecimal.key(low))).as(what).isEqualByComparingTo(low);
      assertThat(Decimals.of(WideDecimal.stored(low))).as(what).isEqualByComparingTo(low);
    }
  }

  /** Returns short values and the limits of SQLite's numbers, each with values close to it. */
  private static List<BigDecimal> neighbours(Random random) {
    List<BigDecimal> centres = new ArrayList<>();
    for (String limit :
        "0 1e14 1e15 9223372036854775807 9223372036854775808 1e19 1e300 1e-301".split(" ")) {
      centres.add(new BigDecimal(limit));
    }
    for (int i = 0; i < 300; i++) {
      int scale = i % 10 == 0 ? random.nextInt(-330, 330) : random.nextInt(-8, 20);
      centres.add(new BigDecimal(new BigInteger(random.nextInt(1, 64), random), scale));
    }
    List<BigDecimal> values = new ArrayList<>();
    for (BigDecimal centre : centres) {
      for (int i = 0; i < 12; i++) {
        int scale = centre.scale() - centre.precision() + random.nextInt(12, 24);
        BigDecimal value = centre.add(BigDecimal.valueOf(random.nextInt(-3, 4), scale));
        values.add(value);
        values.add(value.negate());
      }
    }
    return values;
  }

  private static BigDecimal exact(Object number) {
    return number instanceof Long whole
        ? BigDecimal.valueOf(whole)
        : new BigDecimal((Double) number);
  }
}
