package dev.lockstep.sql.rows;

import dev.lockstep.sql.NextValueFunction;
import dev.lockstep.sql.SqlToken;
import dev.lockstep.sql.SqlTokens;
import java.util.List;
import java.util.Map;

/**
 * An INSERT of one row that takes the next number of a sequence, said again with that number as one
 * more parameter. So the number can be taken outside of the transaction. Immutable.
 */
public final class NumberedInsert {
  /** {@code nextval ( 'name' )}. */
  private static final int CALL_TOKENS = 4;

  private final String sequence;
  private final String sql;
  private final int parameter;

  private NumberedInsert(String sequence, String sql, int parameter) {
    this.sequence = sequence;
    this.sql = sql;
    this.parameter = parameter;
  }

  /**
   * Null unless a call is one of the values, or the default of a column that is left out.
   *
   * @param defaults the expressions by column, in the order of the table
   */
  static NumberedInsert of(String sql, SimpleStatement insert, Map<String, String> defaults) {
    if (insert.rows.size() > 1) {
      return null;
    }
    List<SqlToken> tokens = SqlTokens.of(sql);
    for (int value : insert.values) {
      String sequence = sequenceAt(sql, tokens, value);
      int end = value + CALL_TOKENS;
      if (sequence != null && (end == insert.endOfRows || tokens.get(end).isSymbol(sql, ','))) {
        return new NumberedInsert(
            sequence,
            sql.substring(0, insert.start(value)) + "?" + sql.substring(insert.start(end)),
            insert.parametersBefore(value));
      }
    }
    if (insert.columns == null) {
      return null;
    }
    for (Map.Entry<String, String> column : defaults.entrySet()) {
      List<SqlToken> call = SqlTokens.of(column.getValue());
      String sequence = call.size() == CALL_TOKENS ? sequenceAt(column.getValue(), call, 0) : null;
      if (sequence != null && !insert.columns.contains(column.getKey())) {
        return new NumberedInsert(
            sequence,
            insert.upToValueOf(column.getKey()) + "?" + insert.afterValues(),
            insert.parametersBefore(insert.endOfRows));
      }
    }
    return null;
  }

  private static String sequenceAt(String sql, List<SqlToken> tokens, int first) {
    boolean calls =
        first + CALL_TOKENS <= tokens.size()
            && tokens.get(first).isWord(sql, "nextval")
            && tokens.get(first + 1).isSymbol(sql, '(')
            && sql.charAt(tokens.get(first + 2).start()) == '\''
            && tokens.get(first + 3).isSymbol(sql, ')');
    return calls ? NextValueFunction.sequence(tokens.get(first + 2).unquoted(sql)) : null;
  }

  public String sequence() {
    return sequence;
  }

  /** The statement that stores the given number. */
  public String sql() {
    return sql;
  }

  /** Rows of parameters for it, with numbers from the first one on. */
  public List<Object[]> withNumbers(List<Object[]> rows, long first) {
    return KeyedInsert.counting(rows, parameter, first);
  }
}
