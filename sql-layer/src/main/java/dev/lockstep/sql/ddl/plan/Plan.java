package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import java.sql.SQLException;
import java.util.List;

/** The SQLite statements that carry out a definition. */
public sealed interface Plan {

  /**
   * Returns the statements. The caller analyses the first. The others may depend on it, and must be
   * executed unchanged.
   */
  List<String> statements();

  /** Statements that do not begin with ALTER TABLE. */
  record Script(List<String> statements) implements Plan {}

  /**
   * An ALTER TABLE that SQLite has itself. SQLite compiles its {@link Skeleton}, and so words its
   * errors. Only then does the completion run, which presumes a valid statement.
   */
  record Alter(String sql, String skeleton, Completion completion) implements Plan {

    /** Plans a statement that runs as it is. */
    static Alter of(String sql) {
      return new Alter(sql, sql, () -> new Completed(sql, null));
    }

    @Override
    public List<String> statements() {
      return List.of(sql);
    }
  }

  /** The part of a plan that presumes a valid statement. */
  interface Completion {
    Completed complete() throws UntranslatableException, StatementException, SQLException;
  }

  /**
   * What becomes of a valid ALTER TABLE.
   *
   * @param lowered the statement with the checks and conversions of the database's mode
   * @param substitute the statements to execute unchanged in its place, or null. SQLite compiles
   *     some forms that it then fails to execute, such as a new column with a computed default
   */
  record Completed(String lowered, List<String> substitute) {}
}
