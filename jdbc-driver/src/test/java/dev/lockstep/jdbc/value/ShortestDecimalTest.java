package dev.lockstep.jdbc.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ShortestDecimalTest {
  @ParameterizedTest
  @ValueSource(strings = {"1.66260497029920E+19", "2E+23", "8.41E+21", "2E-3", "0.1", "-1.5", "0"})
  void fewDigitsStayAsTheyAre(String text) {
    assertThat(ShortestDecimal.of(Double.parseDouble(text))).isEqualByComparingTo(text);
  }

  @Property
  void fifteenDigitsComeBack(
      @ForAll @LongRange(min = -999_999_999_999_999L, max = 999_999_999_999_999L) long digits,
      @ForAll @IntRange(min = -290, max = 290) int power) {
    BigDecimal decimal = BigDecimal.valueOf(digits).scaleByPowerOfTen(power);
    assertThat(ShortestDecimal.of(decimal.doubleValue())).isEqualByComparingTo(decimal);
  }

  @Property
  void noNumberIsChanged(@ForAll long bits) {
    double value = Double.longBitsToDouble(bits);
    if (Double.isFinite(value)) {
      assertThat(ShortestDecimal.of(value).doubleValue()).isEqualTo(value + 0.0);
    }
  }
}
