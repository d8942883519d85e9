package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.function.DateFunction;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.SqliteText;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;

/**
 * Rejects an INSERT that stores a string such as {@code 'now'} where an index, constraint or
 * generated column would interpret it as the current time, as an index on {@code date(x)} would.
 * SQLite's built-in date functions detect this mistake, but Lockstep's replacements for them do
 * not. The INSERT is therefore tried with the built-in functions, on an empty copy of the schema.
 * Only literals are checked, not parameters or values read from rows.
 *
 * <p>Few statements insert such a string. Inspecting the bytecode would not be enough, because
 * SQLite omits CHECK constraints when compiling on a read-only connection.
 */
final class StoredNowRules {
  private static final Set<String> PRESENT = Set.of("now", "subsec", "subsecond");

  private static final String REFUSED = "non-deterministic use of ";

  private StoredNowRules() {}

  /**
   * Throws if the INSERT stores a string such as {@code 'now'} that an index, constraint or
   * generated column would interpret as the current time. An example is 'now' in column x when
   * there is an index on {@code date(x)}. The caller must already have compiled the INSERT
   * successfully.
   */
  static void check(Connection connection, SqliteText text)
      throws StatementException, SQLException {
    if (!insertsPresent(text)) {
      return;
    }
    try (SchemaCopy copy = SchemaCopy.ofTablesForSqlite(connection)) {
      copy.execute("PRAGMA foreign_keys = OFF");
      copy.execute(text.shape().sql());
    } catch (SQLException e) {
      SqlFailure failure = SqlErrors.classify(e);
      if (!failure.isStatementError()) {
        throw e;
      }
      // Report only SQLite's "non-deterministic use" error. Other errors depend on the stored rows,
      // so they mean nothing on this empty copy of the schema.
      if (failure.error().message().contains(REFUSED)) {
        throw Refusal.of(Refusal.INVALID_DEFINITION, failure.error().message());
      }
    }
  }

  /**
   * Whether the statement contains a string that means the current time, such as {@code 'now'}, and
   * might store that string as it is. A direct argument of a date function, as in {@code
   * date('now')}, does not count.
   */
  private static boolean insertsPresent(SqliteText text) {
    StatementShape shape = text.shape();
    long literals =
        shape.tokens().stream()
            .filter(token ->
                token.type() == SqlToken.Type.STRING && isPresent(token.unquoted(shape.sql())))
            .count();
    if (literals == 0) {
      return false;
    }
    DateArguments arguments = new DateArguments();
    arguments.statement(text.tree());
    return literals > arguments.count;
  }

  private static boolean isPresent(String literal) {
    return PRESENT.contains(SqlNames.lower(literal));
  }

  /** Counts the strings that mean the current time and are direct arguments of date functions. */
  private static final class DateArguments extends TreeWalker<RuntimeException> {
    long count;

    @Override
    public void expression(Expression node) {
      if (node.form() == Expression.Form.CALL && DateFunction.named(node.name()) != null) {
        count +=
            node.operands().stream()
                .filter(each -> each.form() == Expression.Form.STRING && isPresent(each.name()))
                .count();
      }
      super.expression(node);
    }
  }
}
