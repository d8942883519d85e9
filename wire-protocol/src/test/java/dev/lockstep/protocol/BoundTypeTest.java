package dev.lockstep.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BoundTypeTest {
  private static final StatementCall CALL =
      new StatementCall(
          "a",
          List.<Object[]>of(new Object[] {1L, null}),
          List.of(BoundType.INTEGER, BoundType.NONE));

  private static final String TYPED = "01" + "0161" + "02" + "000300" + "01" + "010200";
  private static final String UNTYPED = "0161" + "02" + "01" + "010200";

  @Test
  void typesStandBeforeTheNumberOfRows() {
    assertThat(hex(CALL)).isEqualTo(TYPED);
    assertThat(decode(TYPED)).containsExactly(CALL);
  }

  @Test
  void theLogGetsOnlyTheValues() {
    WireWriter entry = new WireWriter(64, 1024);
    CALL.encode(entry);

    assertThat(hex(entry)).isEqualTo(UNTYPED);
  }

  @Test
  void aCallWithoutAnyTypeHasNoListOfTypes() {
    StatementCall call =
        new StatementCall("a", CALL.parameterRows(), List.of(BoundType.NONE, BoundType.NONE));

    assertThat(hex(call)).isEqualTo("01" + UNTYPED);
  }

  @Test
  void anUnknownCodeIsRefused() {
    assertThatThrownBy(() -> decode(TYPED.replace("000300", "007f00")))
        .isInstanceOf(ProtocolException.class);
  }

  @Test
  void theCodesNeverChange() {
    assertThat(List.of(BoundType.values()).toString())
        .startsWith(
            "[NONE, BOOLEAN, SMALLINT, INTEGER, BIGINT, NUMERIC, DOUBLE, BYTEA, UUID, DATE, TIME,"
                + " TIMESTAMP, TIMESTAMPTZ, INTERVAL, BOOLEAN_ARRAY, SMALLINT_ARRAY, INTEGER_ARRAY,"
                + " BIGINT_ARRAY, NUMERIC_ARRAY, DOUBLE_ARRAY, UUID_ARRAY, DATE_ARRAY, TIME_ARRAY,"
                + " TIMESTAMP_ARRAY, TIMESTAMPTZ_ARRAY, TEXT_ARRAY, BYTEA_ARRAY,"
                + " JSONB_ARRAY, JSON, JSONB, JSON_ARRAY, OTHER_ARRAY, UNKNOWN");
  }

  private static String hex(StatementCall call) {
    WireWriter out = new WireWriter(64, 1024);
    StatementCall.encodeAll(out, List.of(call));
    return hex(out);
  }

  private static String hex(WireWriter out) {
    return HexFormat.of().formatHex(out.buffer(), 0, out.size());
  }

  private static List<StatementCall> decode(String hex) {
    return StatementCall.decodeAll(new WireReader(HexFormat.of().parseHex(hex)));
  }
}
