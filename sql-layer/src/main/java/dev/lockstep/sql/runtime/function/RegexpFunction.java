package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CancellationException;
import org.sqlite.Function;

/**
 * Implements the SQL function {@code regexp(pattern, text)}, which SQLite calls for {@code text
 * REGEXP pattern}.
 */
final class RegexpFunction extends JavaFunction {
  private static final int INTERRUPT_CHECK_CHARACTERS = 1 << 12;

  private final StatementContext context;
  private RegularExpression lastPattern;

  private RegexpFunction(StatementContext context) {
    this.context = context;
  }

  /**
   * Registers the function. It is deliberately not declared deterministic, which keeps it out of
   * indexes: other SQLite tools could not use a file with such an index.
   */
  static void register(Connection connection, StatementContext context) throws SQLException {
    Function.create(connection, "regexp", new RegexpFunction(context), 2, 0);
  }

  @Override
  void call() throws SQLException {
    String pattern = value_text(0);
    String text = value_text(1);
    if (pattern == null || text == null) {
      result();
      return;
    }
    try {
      if (lastPattern == null || !lastPattern.pattern().equals(pattern)) {
        lastPattern = new RegularExpression(pattern);
      }
      result(lastPattern.isFoundIn(new InterruptibleText(text, context)) ? 1 : 0);
    } catch (InvalidValueException e) {
      error(e.encoded());
    } catch (CancellationException e) {
      error(SqlErrors.INTERRUPTED);
    } catch (StackOverflowError | LinkageError e) {
      // The same match may succeed on another replica, so this must not count as an error of the
      // statement. Report it as lack of memory, which counts as a fault of this node.
      error(SqlErrors.NO_HEAP);
    }
  }

  /**
   * Wraps the input of a regular expression so that a long match can be cancelled. {@code charAt}
   * checks periodically whether the SQL statement was interrupted, and throws if so.
   */
  private record InterruptibleText(String text, StatementContext context) implements CharSequence {
    @Override
    public char charAt(int index) {
      if ((index + 1) % INTERRUPT_CHECK_CHARACTERS == 0 && context.isInterrupted()) {
        throw new CancellationException();
      }
      return text.charAt(index);
    }

    @Override
    public int length() {
      return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return text.substring(start, end);
    }

    @Override
    public String toString() {
      return text;
    }
  }
}
