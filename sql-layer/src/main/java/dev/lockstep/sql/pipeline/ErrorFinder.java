package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.runtime.error.ErrorLocation;
import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Locates a compile error in a statement. SQLite's messages quote the offending text but give no
 * position. If that text occurs several times, modified copies of the statement are compiled to
 * find the occurrence. A position is reported only when certain.
 *
 * <p>Executes nothing.
 */
final class ErrorFinder {
  private static final String NEAR = "near \"";
  private static final String SYNTAX_ERROR = "\": syntax error";
  private static final String UNRECOGNIZED = "unrecognized token: \"";
  private static final String AMBIGUOUS = "ambiguous column name: ";
  private static final String WRONG_ARGUMENTS = "wrong number of arguments to function ";

  /**
   * If the offending name occurs more often than this in the statement, no error position is
   * reported.
   */
  private static final int PLACES_MAX = 32;

  /**
   * The maximum length of a statement that is recompiled repeatedly to locate an offending name.
   */
  private static final int CHARS_MAX = 100_000;

  private static final Set<String> OPERATORS =
      Set.of("||", "<=", "<>", "<<", ">=", ">>", "==", "!=", "->");

  private final Connection connection;
  private final KnownNames names;

  ErrorFinder(Connection connection) {
    this.connection = connection;
    this.names = new KnownNames(connection);
  }

  /** A part of the statement's text. */
  private record Part(int start, int end) {}

  /** Locates the error that SQLite reported when compiling the statement. */
  ErrorLocation find(StatementShape shape, SqlError error) throws SQLException {
    switch (shape.kind()) {
      case PRAGMA_READ, PRAGMA_WRITE -> {
        // A PRAGMA may take effect when compiled, so it must not be compiled again.
        return ErrorLocation.UNKNOWN;
      }
      default -> {}
    }
    String message = error.message();
    if (message.equals("incomplete input")) {
      return new ErrorLocation(shape.sql().length(), shape.sql().length(), List.of());
    }
    if (message.startsWith(NEAR) && message.endsWith(SYNTAX_ERROR)) {
      String near = message.substring(NEAR.length(), message.length() - SYNTAX_ERROR.length());
      Part part = firstWith(message, shape, parts(shape, near));
      return place(
          part, part != null && part.start() == 0 ? KnownNames.verbsLike(near) : List.of());
    }
    if (message.startsWith(UNRECOGNIZED) && message.endsWith("\"")) {
      String token = message.substring(UNRECOGNIZED.length(), message.length() - 1);
      return place(firstWith(message, shape, parts(shape, token)), List.of());
    }
    if (message.startsWith(AMBIGUOUS)) {
      return place(ambiguous(shape, message), List.of());
    }
    if (message.startsWith(WRONG_ARGUMENTS) && message.endsWith("()")) {
      return place(wrongArguments(shape, message), List.of());
    }
    UnknownName unknown = UnknownName.of(message);
    return unknown == null
        ? ErrorLocation.UNKNOWN
        : place(unknown(shape, unknown), names.meant(unknown, shape));
  }

  private static ErrorLocation place(Part part, List<String> meant) {
    return part == null
        ? new ErrorLocation(-1, -1, meant)
        : new ErrorLocation(part.start(), part.end(), meant);
  }

  /**
   * Returns the places in the statement where the token from SQLite's error message occurs. An
   * operator such as {@code <=} is one token for SQLite, but several {@link SqlToken}s.
   */
  private static List<Part> parts(StatementShape shape, String token) {
    List<Part> parts = new ArrayList<>();
    String sql = shape.sql();
    for (SqlToken each : shape.tokens()) {
      int end = each.start() + token.length();
      boolean here = sql.startsWith(token, each.start()) && !token.isEmpty();
      boolean operator = each.type() == SqlToken.Type.SYMBOL;
      boolean ends = operator ? !continues(sql, each.start(), end) : end == each.end();
      if (here && ends) {
        parts.add(new Part(each.start(), end));
      }
    }
    return parts;
  }

  private static boolean continues(String sql, int start, int end) {
    return end < sql.length()
        && end - start == 1
        && OPERATORS.contains(sql.substring(start, end + 1));
  }

  /**
   * Finds which occurrence of the offending token causes a syntax error, by compiling prefixes of
   * the statement. SQLite's parser does not look past the current token, so a prefix gives the same
   * error exactly if it includes the faulty occurrence.
   */
  private Part firstWith(String message, StatementShape shape, List<Part> parts)
      throws SQLException {
    return parts.size() == 1
        ? parts.get(0)
        : first(message, parts, i -> shape.sql().substring(0, parts.get(i).end()));
  }

  /**
   * Finds which of several suspect places in a statement ({@code parts}) is the first to cause the
   * compile error {@code message}. Does a binary search, compiling a variant of the statement at
   * each step. Returns null if no variant gives that error.
   *
   * @param text given an index into {@code parts}, builds the variant in which the later places
   *     cannot cause the error
   */
  private Part first(String message, List<Part> parts, IntFunction<String> text)
      throws SQLException {
    int low = 0;
    int high = parts.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (message.equals(errorOf(text.apply(middle)))) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low < parts.size() ? parts.get(low) : null;
  }

  /** Locates an unknown name by renaming each occurrence until the error mentions the new name. */
  private Part unknown(StatementShape shape, UnknownName unknown) throws SQLException {
    String sql = shape.sql();
    List<SqlToken> tokens = new ArrayList<>();
    for (SqlToken token : shape.tokens()) {
      if (token.isName() && unknown.endsWith(token.unquoted(sql))) {
        tokens.add(token);
      }
    }
    if (tooMuch(sql, tokens.size())) {
      return null;
    }
    String fresh = fresh(sql);
    for (SqlToken token : tokens) {
      Part part = new Part(token.start(), token.end());
      String expected = unknown.messageWith(token.unquoted(sql), fresh);
      if (expected.equals(errorOf(renamed(sql, part, fresh)))) {
        return part;
      }
    }
    return null;
  }

  /**
   * Whether locating the error would take too long, given the SQL's length and the number of
   * candidate positions.
   */
  private static boolean tooMuch(String sql, int places) {
    return places > PLACES_MAX || sql.length() > CHARS_MAX;
  }

  /** Locates an ambiguous column by replacing later references to that name with NULL. */
  private Part ambiguous(StatementShape shape, String message) throws SQLException {
    String name = message.substring(AMBIGUOUS.length());
    List<Part> parts = new ArrayList<>();
    for (int i = 0; i < shape.tokens().size(); i++) {
      SqlToken token = shape.tokens().get(i);
      boolean column = token.isName() && !shape.isSymbol(i + 1, '.') && !shape.isSymbol(i + 1, '(');
      if (column && (i == 0 || !shape.isSymbol(i - 1, '.')) && SqlNames.same(shape.text(i), name)) {
        parts.add(new Part(token.start(), token.end()));
      }
    }
    return oneOf(shape, message, parts, "NULL", "no such column: ");
  }

  private Part wrongArguments(StatementShape shape, String message) throws SQLException {
    String name = message.substring(WRONG_ARGUMENTS.length(), message.length() - 2);
    List<Part> parts = new ArrayList<>();
    for (int i = 0; i < shape.tokens().size(); i++) {
      SqlToken token = shape.tokens().get(i);
      if (token.isName() && shape.isSymbol(i + 1, '(') && SqlNames.same(shape.text(i), name)) {
        parts.add(new Part(token.start(), token.end()));
      }
    }
    // Find the faulty call by replacing the other calls with format(), which accepts any number of
    // arguments.
    return oneOf(shape, message, parts, "format", "no such function: ");
  }

  /**
   * Finds which of a name's occurrences ({@code parts}) causes a compile error. To test an
   * occurrence, replaces all later ones with the text {@code harmless} and compiles again. Returns
   * the first occurrence for which the error remains, or null if none is found.
   *
   * @param unknown the prefix of SQLite's error for an unknown name, such as "no such function: "
   */
  private Part oneOf(
      StatementShape shape, String message, List<Part> parts, String harmless, String unknown)
      throws SQLException {
    String sql = shape.sql();
    if (tooMuch(sql, parts.size())) {
      return null;
    }
    Part found =
        first(message, parts, i -> replaced(sql, parts.subList(i + 1, parts.size()), harmless));
    if (found == null) {
      return null;
    }
    String fresh = fresh(sql);
    return (unknown + fresh).equals(errorOf(renamed(sql, found, fresh))) ? found : null;
  }

  private static String replaced(String sql, List<Part> parts, String by) {
    StringBuilder out = new StringBuilder(sql);
    for (int i = parts.size() - 1; i >= 0; i--) {
      out.replace(parts.get(i).start(), parts.get(i).end(), by);
    }
    return out.toString();
  }

  /** Returns the SQL with one occurrence renamed, keeping its style of quoting. */
  private static String renamed(String sql, Part part, String name) {
    char open = sql.charAt(part.start());
    String quoted =
        switch (open) {
          case '"', '`' -> open + name + open;
          case '[' -> "[" + name + "]";
          default -> name;
        };
    return sql.substring(0, part.start()) + quoted + sql.substring(part.end());
  }

  /** Returns a name that does not occur in the SQL. */
  private static String fresh(String sql) {
    String lower = SqlNames.lower(sql);
    String name = "no_such_name";
    for (int i = 0; lower.contains(name); i++) {
      name = "no_such_name_" + i;
    }
    return name;
  }

  /** Returns SQLite's compile error for the SQL, or null if it compiles. */
  private String errorOf(String sql) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      return null;
    } catch (SQLException failure) {
      SqlFailure classified = SqlErrors.classify(failure);
      if (classified.isStatementError()) {
        return classified.error().message();
      }
      throw failure;
    }
  }
}
