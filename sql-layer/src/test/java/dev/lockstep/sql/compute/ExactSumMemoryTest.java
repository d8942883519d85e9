package dev.lockstep.sql.compute;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.connection.Connections;
import dev.lockstep.sql.error.SqlErrors;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.sqlite.Function;

final class ExactSumMemoryTest {
  /** A sum that takes terms, but runs out of memory when it is read. */
  private static final class Hungry extends BigDecimal {
    private static final long serialVersionUID = 1L;

    Hungry() {
      super(1);
    }

    @Override
    public BigDecimal add(BigDecimal term) {
      return this;
    }

    @Override
    public BigDecimal stripTrailingZeros() {
      throw new OutOfMemoryError("for a test");
    }

    @Override
    public int scale() {
      throw new OutOfMemoryError("for a test");
    }
  }

  @Test
  void noMemoryForTheTotalIsTheNodesFault() throws Exception {
    ExactSum aggregate = new ExactSum(false);
    Field sum = ExactSum.class.getDeclaredField("sum");
    sum.setAccessible(true);
    sum.set(aggregate, new Hungry());
    try (Connection connection = Connections.memory();
        Statement statement = connection.createStatement()) {
      Function.create(connection, "hungry_sum", aggregate);
      assertThatThrownBy(() -> statement.execute("SELECT hungry_sum(1)"))
          .matches(SqlErrors::isNoMemory);
    }
  }
}
