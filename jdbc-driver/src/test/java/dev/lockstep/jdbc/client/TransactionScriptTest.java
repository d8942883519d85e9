package dev.lockstep.jdbc.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.Fingerprint;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.Receipt;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.WireWriter;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TransactionScriptTest {
  private static final Receipt RECEIPT = new Receipt(1, 2, Fingerprint.ZERO);

  @Test
  void limitIsExactForEveryKindOfValue() {
    Object[] values = {
      null,
      Long.MIN_VALUE,
      0.5,
      true,
      "€".repeat(500),
      new byte[500],
      new byte[100_000],
      BigDecimal.TEN.pow(999)
    };
    for (Object value : values) {
      List<ExecutionRequest> requests =
          List.of(request("€", 1, value), request("€€", 3, value), request("€€€", 1, value));
      int size = sizeOf(requests);
      assertThat(script(size, requests).steps()).hasSize(3);
      assertThat(script(size - 1, requests).isKept()).isFalse();
      assertThat(script(size - 1, requests).steps()).isEmpty();
    }
  }

  @Test
  void textThatRecursCountsOnce() {
    ExecutionRequest request = request("x".repeat(10_000), 1, 1L);
    assertThat(script(20_000, Collections.nCopies(50, request)).steps()).hasSize(50);
  }

  @Test
  void copyCountsTheStepsThatWereNotMeasuredYet() {
    ExecutionRequest small = request("€", 1, 1L);
    ExecutionRequest batch = request("€€", 100, 1L);
    TransactionScript original = script(sizeOf(List.of(small, batch)) - 1, List.of(small));
    TransactionScript copy = original.copy();
    copy.add(batch, RECEIPT, List.of());
    assertThat(copy.isKept()).isFalse();
    assertThat(original.steps()).hasSize(1);
  }

  private static int sizeOf(List<ExecutionRequest> requests) {
    return script(Integer.MAX_VALUE, requests).steps().stream()
        .mapToInt(step -> WireWriter.sizeOf(step::encode, Limits.FRAME_BYTES_MAX))
        .sum();
  }

  private static TransactionScript script(int bytesMax, List<ExecutionRequest> requests) {
    TransactionScript script = new TransactionScript(bytesMax);
    requests.forEach(request -> script.add(request, RECEIPT, List.of()));
    return script;
  }

  private static ExecutionRequest request(String sql, int rows, Object value) {
    Object[] row = Collections.nCopies(10, value).toArray();
    StatementCall call = new StatementCall(sql, Collections.nCopies(rows, row));
    return new ExecutionRequest(
        false,
        Expectation.ANY,
        GeneratedKeys.KEY,
        Integer.MAX_VALUE,
        Long.MAX_VALUE,
        0,
        List.of(call));
  }
}
