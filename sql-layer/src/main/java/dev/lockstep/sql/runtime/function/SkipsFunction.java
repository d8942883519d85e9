package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import org.sqlite.Function;

/**
 * Implements {@code lockstep_skips(constraint)}, by which the trigger of an exclusion constraint
 * learns that the running INSERT has ON CONFLICT DO NOTHING. SQLite applies that clause only to
 * unique keys, so the translator repeats it in a {@linkplain #mark comment}.
 */
public final class SkipsFunction extends JavaFunction {
  public static final String NAME = "lockstep_skips";

  /** How each {@link #mark} begins. */
  public static final String MARK = FormatGate.mark(FirstFormat.RANGES, "DO NOTHING");

  private final StatementContext context;

  private SkipsFunction(StatementContext context) {
    this.context = context;
  }

  public static void register(Connection connection, StatementContext context) throws SQLException {
    Function.create(connection, NAME, new SkipsFunction(context), 1, 0);
  }

  /** Returns the comment that makes a statement skip the rows which violate a constraint. */
  public static String mark(String constraint) {
    String name = HexFormat.of().formatHex(constraint.getBytes(StandardCharsets.UTF_8));
    return MARK + "/*skips " + name + "*/";
  }

  @Override
  void call() throws SQLException {
    String constraint = value_text(0);
    result(constraint != null && context.skips(constraint) ? 1 : 0);
  }

  /** Whether a statement has the mark between its tokens, and not just within a string. */
  static boolean isMarked(String sql, String constraint) {
    String mark = mark(constraint);
    if (!sql.contains(mark)) {
      return false;
    }
    int end = 0;
    for (SqlToken token : SqlTokens.of(sql)) {
      if (token.start() - end >= mark.length()
          && sql.substring(end, token.start()).contains(mark)) {
        return true;
      }
      end = token.end();
    }
    return false;
  }
}
