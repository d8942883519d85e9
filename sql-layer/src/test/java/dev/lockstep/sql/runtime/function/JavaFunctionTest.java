package dev.lockstep.sql.runtime.function;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.Function;

final class JavaFunctionTest {
  @TempDir Path directory;

  private static final class Hungry extends JavaFunction {
    @Override
    void call() {
      throw new OutOfMemoryError("Java heap space");
    }
  }

  /** An error message is copied several times, so a huge argument in it must be cut short. */
  @Test
  void whatNobodyReadsIsNotPutIntoErrors() throws Exception {
    try (SqliteWriter writer = SqliteWriter.open(directory.resolve("data.db"))) {
      String spaces = "replace(hex(zeroblob(1000000)), '0', ' ')";
      for (String call : List.of("lockstep_error(" + spaces + ")", "nextval(" + spaces + ")")) {
        SQLException error =
            catchThrowableOfType(SQLException.class, () -> writer.execute("SELECT " + call));
        assertThat(error.getMessage()).hasSizeLessThan(100_000);
      }
    }
  }

  @Test
  void aHeapWithoutRoomIsTheNodesFaultAndNobodyCanPretendIt() throws Exception {
    try (SqliteWriter writer = SqliteWriter.open(directory.resolve("data.db"))) {
      Function.create(writer.connection(), "hungry", new Hungry(), 0, 0);

      SQLException fault =
          catchThrowableOfType(SQLException.class, () -> writer.execute("SELECT hungry()"));
      SQLException pretended =
          catchThrowableOfType(
              SQLException.class,
              () ->
                  writer.execute(
                      "SELECT lockstep_error('java.lang.OutOfMemoryError: Java heap space')"));

      assertThat(SqlErrors.isNoMemory(fault)).isTrue();
      assertThat(SqlErrors.classify(fault).kind()).isEqualTo(SqlFailure.Kind.FAULT);
      assertThat(SqlErrors.classify(fault).error().sqlState()).isEqualTo("53200");
      assertThat(SqlErrors.isNoMemory(pretended)).isFalse();
      assertThat(SqlErrors.classify(pretended).kind()).isEqualTo(SqlFailure.Kind.STATEMENT);
    }
  }
}
