package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.facts.rows.InsertText.Value;
import dev.lockstep.sql.facts.rows.Schema.Row;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Derives a statement's {@link RowAccess} (its use of generated keys and sequences) from its SQL
 * and from its table's schema.
 */
public final class RowAccesses {
  /** The maximum length of a statement that is analysed. */
  public static final int CHARACTERS_MAX = 8_192;

  private RowAccesses() {}

  /** Analyses a single statement that is known to compile. */
  public static RowAccess of(String sql, Schema schema) throws SQLException {
    InsertText text = InsertText.of(sql);
    ParsedInsert insert =
        text != null && !text.rows.isEmpty() ? ParsedInsert.of(text, schema) : null;
    return insert == null
        ? RowAccess.UNKNOWN
        : new RowAccess(
            KeyedInsert.of(insert, schema), text.hasQuery() ? Map.of() : numbers(insert));
  }

  private static Map<String, Long> numbers(ParsedInsert insert) {
    Map<String, Long> numbers = new HashMap<>();
    for (List<Value> row : insert.text().rows) {
      for (Value value : row) {
        if (value.sequence() != null) {
          numbers.merge(value.sequence(), 1L, Long::sum);
        }
      }
    }
    for (Row column : insert.defaults()) {
      List<SqlToken> tokens = SqlTokens.of(column.text(1));
      String sequence = NextValueFunction.calledAt(column.text(1), tokens, 0, tokens.size());
      // Do not count a nextval() default on an INTEGER PRIMARY KEY, because SQLite ignores that
      // default.
      if (sequence != null
          && !insert.given().contains(column.text(0))
          && !column.text(0).equals(insert.table().rowidName)) {
        numbers.merge(sequence, (long) insert.text().rows.size(), Long::sum);
      }
    }
    return numbers;
  }
}
