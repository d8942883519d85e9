package dev.lockstep.sql.runtime.function;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.stream.Collectors;
import org.sqlite.Function;

/** The functions that read and set a transaction's {@link TakenNumbers}. */
public final class CurrentValueFunctions {

  /**
   * Returns the latest number of the sequences in its first argument, one name on each line, or
   * NULL. The second argument is {@code last_insert_rowid()}, which only tells the analysis that
   * the statement depends on its session.
   */
  public static final String GET = "lockstep_currval";

  /** Takes a sequence, a number and whether that number counts as taken, and returns the number. */
  public static final String SET = "lockstep_setval";

  private CurrentValueFunctions() {}

  public static void register(Connection connection, StatementContext context) throws SQLException {
    Function.create(
        connection,
        GET,
        new JavaFunction() {
          @Override
          void call() throws SQLException {
            Long number =
                context
                    .taken()
                    .latestOf(String.valueOf(value_text(0)).lines().collect(Collectors.toSet()));
            if (number == null) {
              result();
            } else {
              result(number);
            }
          }
        },
        2,
        0);
    Function.create(
        connection,
        SET,
        new JavaFunction() {
          @Override
          void call() throws SQLException {
            if (value_text(1) == null || value_text(2) == null) {
              result();
              return;
            }
            if (value_long(2) != 0) {
              context.noteTaken(String.valueOf(value_text(0)), value_long(1));
            }
            result(value_long(1));
          }
        },
        3,
        0);
  }
}
