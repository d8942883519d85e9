package dev.lockstep.sql.pipeline.explain;

import dev.lockstep.sql.pipeline.statement.PlanRequest.Format;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The words in front of a statement that ask for its readable plan, such as {@code EXPLAIN ANALYZE}
 * or {@code EXPLAIN (COSTS OFF)}.
 *
 * @param statement the text that follows
 */
public record ExplainClause(boolean analyze, boolean verbose, Format format, String statement) {
  private static final Set<String> VERBS =
      Set.of("SELECT", "WITH", "VALUES", "TABLE", "INSERT", "REPLACE", "UPDATE", "DELETE", "MERGE");

  /** PostgreSQL's options that only add or omit figures which SQLite does not have. */
  private static final Set<String> IGNORED =
      Set.of("COSTS", "SETTINGS", "BUFFERS", "WAL", "TIMING", "SUMMARY");

  /**
   * Returns null for all other statements.
   *
   * @param includesPlain whether EXPLAIN without options means the plan, and not the bytecode
   */
  public static @Nullable ExplainClause of(StatementShape shape, boolean includesPlain)
      throws StatementException {
    if (!shape.word(0).equals("EXPLAIN")) {
      return null;
    } else if (shape.isSymbol(1, '(') && !beginsStatement(shape, 1)) {
      return withOptions(shape);
    }
    boolean analyze = isAnalyze(shape.word(1));
    int next = analyze ? 2 : 1;
    boolean verbose = shape.word(next).equals("VERBOSE");
    next += verbose ? 1 : 0;
    return (next > 1 || includesPlain) && beginsStatement(shape, next)
        ? new ExplainClause(analyze, verbose, Format.TEXT, textFrom(shape, next))
        : null;
  }

  private static ExplainClause withOptions(StatementShape shape) throws StatementException {
    boolean analyze = false;
    boolean verbose = false;
    Format format = Format.TEXT;
    int at = 1;
    do {
      String option = shape.word(at + 1);
      boolean hasValue = !shape.isSymbol(at + 2, ',') && !shape.isSymbol(at + 2, ')');
      String value = hasValue ? SqlNames.upper(shape.text(at + 2)) : "TRUE";
      if (option.equals("FORMAT")) {
        format = format(value);
      } else if (isAnalyze(option)) {
        analyze = isOn(option, value);
      } else if (option.equals("VERBOSE")) {
        verbose = isOn(option, value);
      } else if (!IGNORED.contains(option)) {
        throw Refusal.of(
            Refusal.SYNTAX, "unrecognized EXPLAIN option \"" + shape.text(at + 1) + "\"");
      }
      at += hasValue ? 3 : 2;
    } while (shape.isSymbol(at, ','));
    if (!shape.isSymbol(at, ')') || !beginsStatement(shape, at + 1)) {
      throw Refusal.of(Refusal.SYNTAX, "only a query or a change of rows has a plan");
    }
    return new ExplainClause(analyze, verbose, format, textFrom(shape, at + 1));
  }

  private static Format format(String value) throws StatementException {
    return switch (value) {
      case "TEXT", "JSON", "XML" -> Format.valueOf(value);
      default -> throw Refusal.unsupported("EXPLAIN has the formats TEXT, JSON and XML");
    };
  }

  private static boolean isAnalyze(String word) {
    return word.equals("ANALYZE") || word.equals("ANALYSE");
  }

  private static boolean isOn(String option, String value) throws StatementException {
    return switch (value) {
      case "TRUE", "ON", "1" -> true;
      case "FALSE", "OFF", "0" -> false;
      default -> throw Refusal.of(Refusal.SYNTAX, option + " requires a Boolean value");
    };
  }

  private static boolean beginsStatement(StatementShape shape, int token) {
    int first = token;
    while (shape.isSymbol(first, '(')) {
      first++;
    }
    return VERBS.contains(shape.word(first));
  }

  private static String textFrom(StatementShape shape, int token) {
    return shape.sql().substring(shape.tokens().get(token).start());
  }
}
