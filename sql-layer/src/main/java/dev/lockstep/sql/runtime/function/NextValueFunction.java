package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.sqlite.Function;

/**
 * Implements {@code nextval(name)}. Returns a value reserved in advance, if there is one. Otherwise
 * it updates the sequence's table, and that update is rolled back if the calling statement is.
 *
 * <p>Works in VALUES, defaults and triggers, but only on the write connection. A SELECT that merely
 * fetches the next value is translated to an UPDATE.
 */
public final class NextValueFunction extends JavaFunction {
  public static final String NAME = "nextval";

  /**
   * The longest sequence name. Names are tokenized, which takes many times their size in memory.
   */
  private static final int NAME_CHARACTERS_MAX = 10_000;

  private static final String CALLED_BY_TRIGGER = NAME + "() was called by a trigger of a sequence";

  /** The writer's connection, or null on a read-only connection. */
  private final Connection writer;

  private final StatementContext context;

  /**
   * Whether a {@code nextval()} call is in progress. Prevents infinite recursion if a trigger on
   * the sequence's table calls {@code nextval()} again.
   */
  private boolean taking;

  private NextValueFunction(Connection writer, StatementContext context) {
    this.writer = writer;
    this.context = context;
  }

  public static void register(Connection connection, StatementContext context, boolean writes)
      throws SQLException {
    Function.create(
        connection, NAME, new NextValueFunction(writes ? connection : null, context), 1, 0);
  }

  /**
   * Whether the SQL calls {@code nextval()} explicitly. Calls through column defaults are not
   * detected.
   */
  public static boolean isCalledBy(String sql) {
    if (!contains(sql)) {
      return false;
    }
    List<SqlToken> tokens = SqlTokens.of(sql);
    for (int i = 0; i < tokens.size(); i++) {
      if (isCall(sql, tokens, i)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the lower-case sequence name if the token range is exactly {@code nextval('name')}, or
   * else null.
   */
  public static String calledAt(String sql, List<SqlToken> tokens, int from, int to) {
    boolean calls =
        to == from + 4
            && isCall(sql, tokens, from)
            && sql.charAt(tokens.get(from + 2).start()) == '\''
            && tokens.get(from + 3).isSymbol(sql, ')');
    return calls ? SqlNames.lower(sequence(tokens.get(from + 2).unquoted(sql))) : null;
  }

  /**
   * Whether the SQL contains "nextval", ignoring case. Every write is examined, so this fast check
   * comes before tokenizing.
   */
  private static boolean contains(String sql) {
    for (int i = 0; i <= sql.length() - NAME.length(); i++) {
      char first = sql.charAt(i);
      if ((first == 'n' || first == 'N') && sql.regionMatches(true, i, NAME, 0, NAME.length())) {
        return true;
      }
    }
    return false;
  }

  private static boolean isCall(String sql, List<SqlToken> tokens, int index) {
    return index + 1 < tokens.size()
        && tokens.get(index + 1).isSymbol(sql, '(')
        && tokens.get(index).isName()
        && SqlNames.same(NAME, tokens.get(index).unquoted(sql));
  }

  /**
   * Returns the lower-case names of the sequences in a statement's {@code nextval()} calls, or null
   * if any name is not a literal.
   */
  public static Set<String> calledBy(StatementShape shape) {
    Set<String> sequences = new HashSet<>();
    for (int i = 0; i < shape.tokens().size(); i++) {
      if (isCall(shape.sql(), shape.tokens(), i)) {
        boolean named =
            shape.isSymbol(i + 3, ')') && shape.tokens().get(i + 2).type() == SqlToken.Type.STRING;
        if (!named) {
          return null;
        }
        sequences.add(SqlNames.lower(sequence(shape.text(i + 2))));
      }
    }
    return sequences;
  }

  public static StatementException onlyInWrites() {
    return Refusal.unsupported(
        NAME + "() can be called by INSERT and UPDATE, and by a SELECT that does nothing else");
  }

  @Override
  void call() throws SQLException {
    if (writer == null) {
      error(NAME + "() takes a number, which a query cannot do");
      return;
    }
    if (taking) {
      error(CALLED_BY_TRIGGER);
      return;
    }
    String name = String.valueOf(value_text(0));
    if (name.length() > NAME_CHARACTERS_MAX) {
      error("the name of a sequence cannot have " + name.length() + " characters");
      return;
    }
    taking = true;
    try {
      take(sequence(name));
    } finally {
      taking = false;
    }
  }

  private void take(String sequence) throws SQLException {
    try {
      Long reserved = context.numbers().next(SqlNames.lower(sequence));
      Long next = reserved != null ? reserved : next(sequence);
      if (next == null) {
        error(sequence + " is not a sequence");
      } else {
        context.noteTaken(SqlNames.lower(sequence), next);
        result(next);
      }
    } catch (SQLException e) {
      SqlFailure failure = SqlErrors.classify(e);
      if (failure.error().message().contains(CALLED_BY_TRIGGER)) {
        // A trigger called nextval() from inside this call. When the inner call ended, sqlite-jdbc
        // marked this call as finished too, so error() can no longer be used. Throw instead.
        throw e;
      }
      if (!failure.isStatementError()) {
        // Remember the exception. SQLite passes on only its message, which would make a fault of
        // this node look like an error in the statement.
        context.setFault(e);
      }
      error(failure.error().message());
    }
  }

  /**
   * Returns the sequence's next value by updating the sequence's table. The UPDATE is deliberately
   * not cached: every node must count the same number of bytecode operations, and SQLite's count
   * for a cached statement depends on its earlier runs.
   */
  private Long next(String sequence) throws SQLException {
    try (PreparedStatement statement = writer.prepareStatement(SequenceUpdate.ofOne(sequence));
        ResultSet row = statement.executeQuery()) {
      Long next = row.next() ? row.getLong(1) : null;
      while (row.next()) {
        // Read to the end of the result: SQLite finishes the UPDATE only then.
      }
      return next;
    }
  }

  /** Returns the unqualified, unquoted sequence name in a text such as {@code public."Orders"}. */
  public static String sequence(String text) {
    List<SqlToken> tokens = SqlTokens.of(text);
    int last = tokens.size() - 1;
    boolean plain = last == 0;
    boolean qualified = last == 2 && tokens.get(0).isName() && tokens.get(1).isSymbol(text, '.');
    return (plain || qualified) && tokens.get(last).isName()
        ? tokens.get(last).unquoted(text)
        : text;
  }
}
