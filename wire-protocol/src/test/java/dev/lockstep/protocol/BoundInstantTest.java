package dev.lockstep.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDateTime;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BoundInstantTest {
  private static final BoundInstant INSTANT =
      new BoundInstant("1970-01-01 23:00:00", LocalDateTime.of(1970, 1, 2, 0, 0), true);

  @Test
  void bytesAreFixed() {
    WireWriter out = new WireWriter();
    ParameterCodec.writeRow(out, new Object[] {INSTANT});

    assertThat(HexFormat.of().formatHex(out.buffer(), 0, out.size()))
        .isEqualTo("0913313937302d30312d30312032333a30303a3030020001");
    assertThat(ParameterCodec.sizeBound(INSTANT)).isGreaterThanOrEqualTo(out.size());
  }

  @Test
  void batchKeepsItsInstants() {
    StatementCall batch = new StatementCall("?", Collections.nCopies(2, new Object[] {INSTANT}));
    for (StatementCall call : List.of(batch, batch.encoded())) {
      assertThat(received(call)).isEqualTo(INSTANT);
    }
  }

  @Test
  void impossibleTimeIsRefused() {
    WireWriter out = new WireWriter();
    out.writeString("");
    out.writeSignedVarLong(0);
    out.writeVarLong(Long.MAX_VALUE);
    out.writeBoolean(false);

    assertThatThrownBy(() -> BoundInstant.decode(new WireReader(out.buffer(), 0, out.size())))
        .isInstanceOf(ProtocolException.class);
  }

  private static Object received(StatementCall call) {
    WireWriter out = new WireWriter();
    call.encode(out);
    return StatementCall.decode(new WireReader(out.buffer(), 0, out.size()))
        .parameterRows()
        .get(1)[0];
  }
}
