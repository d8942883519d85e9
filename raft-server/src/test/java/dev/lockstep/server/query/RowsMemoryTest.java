package dev.lockstep.server.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.WireWriter;
import dev.lockstep.server.request.MemoryBudget;
import org.junit.jupiter.api.Test;

final class RowsMemoryTest {
  private static final int KIB = 1 << 10;

  private final MemoryBudget budget = new MemoryBudget(100 * KIB);

  private static WireWriter writer(int bytes, RowsMemory memory) {
    return new WireWriter(bytes, 1 << 20, memory);
  }

  @Test
  void smallAnswersAreNotCounted() {
    try (RowsMemory memory = new RowsMemory(budget)) {
      writer(KIB, memory).writeBytes(new byte[15 * KIB]);
      assertThat(budget.held()).isZero();
    }
    assertThat(budget.held()).isZero();
  }

  @Test
  void rowsAreRefusedBeforeMemoryIsTakenForThem() {
    try (RowsMemory other = new RowsMemory(budget);
        RowsMemory memory = new RowsMemory(budget)) {
      writer(60 * KIB, other);
      WireWriter out = writer(30 * KIB, memory);
      out.writeBytes(new byte[20 * KIB]);

      assertThatThrownBy(() -> out.writeBytes(new byte[20 * KIB]))
          .isInstanceOf(RowsMemory.ShortException.class);

      assertThat(out.buffer()).hasSize(30 * KIB);
      assertThat(budget.held()).isEqualTo(90 * KIB);
    }
    assertThat(budget.held()).isZero();
  }

  @Test
  void manySmallResultsOfOneRequestCountTogether() {
    try (RowsMemory other = new RowsMemory(budget);
        RowsMemory memory = new RowsMemory(budget)) {
      writer(50 * KIB, other);
      for (int i = 0; i < 5; i++) {
        writer(10 * KIB, memory);
      }
      assertThat(budget.held()).isEqualTo(100 * KIB);
      assertThatThrownBy(() -> writer(10 * KIB, memory))
          .isInstanceOf(RowsMemory.ShortException.class);
    }
    assertThat(budget.held()).isZero();
  }

  @Test
  void oneThatIsAloneIsNeverRefused() {
    try (RowsMemory memory = new RowsMemory(budget)) {
      WireWriter out = writer(KIB, memory);
      out.writeBytes(new byte[200 * KIB]);
      out.writeBytes(new byte[300 * KIB]);

      assertThat(budget.held()).isGreaterThanOrEqualTo(500 * KIB);
      assertThat(budget.isFull()).isTrue();
      assertThat(budget.tryGrow(0, 1)).isFalse();
    }
    assertThat(budget.tryGrow(0, 1)).isTrue();
  }
}
