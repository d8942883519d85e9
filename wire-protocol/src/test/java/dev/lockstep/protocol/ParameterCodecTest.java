package dev.lockstep.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ParameterCodecTest {
  @Test
  void typedValuesKeepTheirBytes() {
    Object[] row = {true, new BigDecimal("1.50"), 1f, new DoublePrecision(1), 1L};
    String bytes = "0501" + "0604020096" + "073f800000" + "083ff0000000000000" + "0102";
    assertThat(encoded(row)).isEqualTo(bytes);
    assertThat(ParameterCodec.readRow(reader(bytes), row.length)).isEqualTo(row);
  }

  @Test
  void largestDecimalHasTheStatedSize() {
    BigDecimal largest = new BigDecimal(BigInteger.TWO.pow(3327).subtract(BigInteger.ONE), 1000);
    assertThat(ParameterCodec.canEncode(largest)).isTrue();
    assertThat(ParameterCodec.canEncode(largest.add(largest.ulp()))).isFalse();
    assertThat(ParameterCodec.canEncode(largest.movePointLeft(1))).isFalse();
    assertThat(encoded(largest)).hasSize(2 * ParameterCodec.DECIMAL_BYTES_MAX);
    assertThat(ParameterCodec.readRow(reader(encoded(largest)), 1)).containsExactly(largest);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0502", "060000", "06d20f0101", "06d10f0101", "06000201", "0700", "09"})
  void malformedValueIsRefused(String bytes) {
    assertThatThrownBy(() -> ParameterCodec.skipRow(reader(bytes), 1))
        .isInstanceOf(ProtocolException.class);
  }

  @Test
  void encodedBatchKnowsWhetherItHasTypedValues() {
    Object[] plain = {1.5};
    Object[] typed = {true};
    assertThat(new StatementCall("?", List.of(plain, plain)).encoded().hasTypedValues()).isFalse();
    assertThat(new StatementCall("?", List.of(typed, plain)).encoded().hasTypedValues()).isTrue();
  }

  private static String encoded(Object... row) {
    WireWriter out = new WireWriter(64, Limits.FRAME_BYTES_MAX);
    ParameterCodec.writeRow(out, row);
    return HexFormat.of().formatHex(out.buffer(), 0, out.size());
  }

  private static WireReader reader(String bytes) {
    return new WireReader(HexFormat.of().parseHex(bytes));
  }
}
