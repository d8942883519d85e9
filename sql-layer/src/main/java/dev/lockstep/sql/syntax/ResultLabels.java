package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds the result columns that SQLite labels with their text, which a rewriting would change. */
final class ResultLabels {
  private static final Set<String> AFTER_COLUMNS =
      Set.of("FROM WHERE GROUP HAVING ORDER LIMIT UNION INTERSECT EXCEPT RETURNING ON".split(" "));
  private static final Set<String> BEFORE_OPERAND =
      Set.of("OVER AND OR IS NOT LIKE GLOB ESCAPE COLLATE FROM".split(" "));

  /** The indexes of a column's first and last token. */
  record Column(int first, int last) {}

  private ResultLabels() {}

  static List<Column> withoutAlias(StatementShape shape) {
    int[] closing = shape.endsOfParentheses();
    List<Column> columns = new ArrayList<>();
    for (int i = 0; i < closing.length; i++) {
      if (shape.word(i).equals("SELECT") || shape.word(i).equals("RETURNING")) {
        int end = Set.of("DISTINCT", "ALL").contains(shape.word(i + 1)) ? i + 1 : i;
        do {
          int first = ++end;
          int openCases = 0;
          while (end < closing.length && !endsColumn(shape, end)) {
            openCases +=
                shape.word(end).equals("CASE") ? 1 : shape.word(end).equals("END") ? -1 : 0;
            end = (shape.isSymbol(end, '(') ? closing[end] : end) + 1;
          }
          if (end > first && (end == first + 1 || !mayBeAlias(shape, end - 1, openCases))) {
            columns.add(new Column(first, end - 1));
          }
        } while (shape.isSymbol(end, ','));
      }
    }
    return columns;
  }

  private static boolean endsColumn(StatementShape shape, int token) {
    return shape.isSymbol(token, ',')
        || shape.isSymbol(token, ')')
        || shape.isSymbol(token, ';')
        || (shape.word(token).equals("WINDOW") && shape.word(token + 2).equals("AS"))
        || (AFTER_COLUMNS.contains(shape.word(token)) && !shape.word(token - 1).equals("DISTINCT"));
  }

  private static boolean mayBeAlias(StatementShape shape, int token, int openCases) {
    boolean isOperand =
        followsOperator(shape, token)
            || (BEFORE_OPERAND.contains(shape.word(token - 1))
                && !followsOperator(shape, token - 1));
    return switch (shape.word(token)) {
      case "ISNULL", "NOTNULL" -> false;
      case "END" -> openCases < 0 && !isOperand;
      default -> !shape.isSymbol(token, ')') && !isOperand;
    };
  }

  /** Whether a symbol before the token calls for an operand, so that the token is no keyword. */
  static boolean followsOperator(StatementShape shape, int token) {
    return shape.tokens().get(token - 1).type() == SqlToken.Type.SYMBOL
        && !shape.isSymbol(token - 1, ')');
  }
}
