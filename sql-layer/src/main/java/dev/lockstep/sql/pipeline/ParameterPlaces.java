package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.pipeline.statement.WaitClause;
import dev.lockstep.sql.syntax.ParameterNumbers;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlToken.Type;
import dev.lockstep.sql.type.function.FunctionTable;
import dev.lockstep.sql.type.function.SetFunctions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/**
 * Finds the <em>open</em> parameters of a text: those to which their place gives no type. In {@code
 * due = ?} the parameter becomes a date, whatever is bound, but {@code ? + 1} may be a date or a
 * number.
 *
 * <p>A cast to the bound type is right in every place. So a parameter counts as open unless it
 * stands in one of the common places that this class knows, and an unknown place only costs a
 * translation for each type. The class reads tokens, because calls, writing common tables and
 * queries have different parsers.
 */
final class ParameterPlaces {
  /**
   * An open parameter.
   *
   * @param number counted from 1
   * @param resultEnd if the parameter is a result without an alias, the offset after that result
   *     and its parentheses; otherwise 0
   * @param updatesColumn whether it stands as in {@code SET qty = qty + ?} or {@code SET qty =
   *     coalesce(?, qty)}
   * @param becomesJson whether it is a whole argument of a function such as {@code to_jsonb}
   * @param becomesElement whether it is a whole element of a new array
   */
  record Place(
      SqlToken token,
      int number,
      int resultEnd,
      boolean updatesColumn,
      boolean becomesJson,
      boolean becomesElement) {}

  /** What gives a type to the parameters that are whole items between a pair of parentheses. */
  private enum Items {
    OPEN,
    /** The items are open, and become JSON. */
    JSON,
    /** The items are open, and become elements of an array. */
    ELEMENTS,
    /** The items are compared with a value, or stored in columns, or passed to a routine. */
    TYPED,
    /** The items are the fields of a row that is compared. A single item is no row. */
    TYPED_IF_SEVERAL
  }

  /** The state of the text between a pair of parentheses or brackets, or outside of all. */
  private static final class Level {
    Items items;
    String clause = "";
    boolean inserts;

    /** Whether the next AND belongs to a BETWEEN whose subject has a type. */
    boolean isInBetween;

    /** Whether the parentheses are those of {@code SET a = (…)} or {@code SET a = f(…)}. */
    boolean beginsNewValue;

    Level(Items items) {
      this.items = items;
    }
  }

  private static final Set<String> COMPARISONS = setOf("= == < > <= >= <> != =>");

  private static final Set<String> CLAUSES =
      setOf(
          "SELECT RETURNING VALUES SET WITH FROM WHERE GROUP HAVING WINDOW QUALIFY ORDER LIMIT"
              + " OFFSET FETCH FOR UNION INTERSECT EXCEPT");

  private static final Set<String> BEFORE_CONDITIONS =
      setOf("( , SELECT WHERE HAVING ON AND OR NOT WHEN THEN ELSE");

  /** The parenthesis is that of {@code DISTINCT ON (…)}. */
  private static final Set<String> BEFORE_RESULTS = setOf(", ALL DISTINCT )");

  private static final Set<String> AFTER_OPERANDS = setOf(", ; ) ]");

  private static final Set<String> BEFORE_ROW_COUNTS = setOf("LIMIT OFFSET FIRST NEXT WAIT");

  /** The words that may precede a parenthesis, and are neither a routine nor a known function. */
  private static final Set<String> NO_ROUTINES =
      setOf(
          "SELECT DISTINCT RETURNING VALUES ROW FROM WHERE HAVING ON BY AND OR NOT CASE WHEN THEN"
              + " ELSE BETWEEN IS LIKE ZONE LIMIT OFFSET PG_TYPEOF");

  /** The functions that turn values of any type into JSON. */
  private static final Set<String> JSON_BUILDERS =
      setOf(
          "TO_JSON TO_JSONB ARRAY_TO_JSON JSON_BUILD_ARRAY JSONB_BUILD_ARRAY JSON_BUILD_OBJECT"
              + " JSONB_BUILD_OBJECT JSON_AGG JSONB_AGG JSON_OBJECT_AGG JSONB_OBJECT_AGG");

  private static final Set<String> ARRAY_BUILDERS = setOf("ARRAY_APPEND ARRAY_PREPEND");

  private static final Set<String> QUANTIFIERS = setOf("ANY ALL SOME");

  private final String sql;
  private final List<SqlToken> tokens;
  private final Deque<Level> levels = new ArrayDeque<>(List.of(new Level(Items.OPEN)));
  private final ParameterNumbers numbers = new ParameterNumbers();
  private final List<Place> open = new ArrayList<>();

  /** The index of the latest AND that belongs to a BETWEEN whose subject has a type. */
  private int betweenAnd = -1;

  ParameterPlaces(String sql) {
    this.sql = sql;
    this.tokens = ClientTokens.of(sql);
    int waitClause = WaitClause.indexIn(sql, tokens);
    for (int i = 0; i < tokens.size(); i++) {
      if (sql.startsWith("??", tokens.get(i).start())) {
        // This is an operator of two tokens.
        i++;
      } else if (is(i, Type.VARIABLE)) {
        int number = numbers.next(tokens.get(i).unquoted(sql));
        if (number > 0 && (waitClause < 0 || i < waitClause) && !hasType(i)) {
          open.add(
              new Place(
                  tokens.get(i),
                  number,
                  resultEnd(i),
                  updatesColumn(i),
                  becomesJson(i),
                  becomesElement(i)));
        }
      } else {
        follow(i);
      }
    }
  }

  List<Place> open() {
    return List.copyOf(open);
  }

  int parameterCount() {
    return numbers.count();
  }

  /** Follows the parentheses and clauses of the text. */
  private void follow(int index) {
    Level level = levels.element();
    String word = at(index);
    if (word.equals("(") || word.equals("[")) {
      Level inner = new Level(word.equals("(") ? itemsAfter(index - 1) : itemsInBrackets(index));
      inner.beginsNewValue = isAssignment(isName(index - 1) ? index - 2 : index - 1);
      levels.push(inner);
    } else if ((word.equals(")") || word.equals("]")) && levels.size() > 1) {
      levels.pop();
    } else if (word.equals("INTO") || word.equals("INSERT")) {
      level.inserts = true;
    } else if (word.equals("BETWEEN")) {
      level.isInBetween = endsSubject(index - 1);
    } else if (word.equals("AND") && level.isInBetween) {
      level.isInBetween = false;
      betweenAnd = index;
    } else if (CLAUSES.contains(word) && !endsIs(index)) {
      level.clause = word;
      level.items = Items.OPEN;
    }
  }

  /** Returns what types the items of the parenthesis that follows a token. */
  private Items itemsAfter(int index) {
    Level outer = levels.element();
    String word = at(index);
    if (word.equals("IN")) {
      return endsSubject(index - 1) ? Items.TYPED : Items.OPEN;
    } else if (QUANTIFIERS.contains(word)) {
      return endsComparison(index - 1) ? Items.TYPED : Items.OPEN;
    } else if (JSON_BUILDERS.contains(word)) {
      return Items.JSON;
    } else if (ARRAY_BUILDERS.contains(word)) {
      return Items.ELEMENTS;
    } else if (outer.inserts && outer.clause.equals("VALUES")) {
      return Items.TYPED;
    } else if (endsComparison(index) || (outer.items == Items.TYPED && beginsItem(index + 1))) {
      return Items.TYPED_IF_SEVERAL;
    }
    return isRoutine(index) ? Items.TYPED : Items.OPEN;
  }

  /** In {@code ANY (ARRAY[…])}, the items are only compared. */
  private Items itemsInBrackets(int open) {
    boolean isCompared = at(open - 2).equals("(") && QUANTIFIERS.contains(at(open - 3));
    return at(open - 1).equals("ARRAY") && !isCompared ? Items.ELEMENTS : Items.OPEN;
  }

  private boolean isRoutine(int index) {
    if (!isName(index) || NO_ROUTINES.contains(at(index))) {
      return false;
    }
    String name = SqlNames.lower(tokens.get(index).unquoted(sql));
    return FunctionTable.overloadsOf(name).isEmpty() && SetFunctions.find(name) == null;
  }

  /** Whether the place of a parameter gives it a type, or needs none. */
  private boolean hasType(int index) {
    String before = at(index - 1);
    String after = at(index + 1);
    if (after.equals(":") || (after.equals("AS") && at(index - 2).equals("CAST"))) {
      return true;
    } else if (isItem(index)) {
      Items items = levels.element().items;
      return items == Items.TYPED
          || (items == Items.TYPED_IF_SEVERAL && (before.equals(",") || after.equals(",")));
    } else if (BEFORE_CONDITIONS.contains(before) && beginsTest(index + 1)) {
      return true;
    }
    return endsOperand(index)
        && (endsComparison(index - 1)
            || endsIs(index - 1)
            || (before.equals("BETWEEN") && levels.element().isInBetween)
            || betweenAnd == index - 1
            || BEFORE_ROW_COUNTS.contains(before)
            || after.equals("PRECEDING")
            || after.equals("FOLLOWING"));
  }

  /** Whether a test for NULL begins at a token, or a comparison with a name, a call or a number. */
  private boolean beginsTest(int index) {
    String word = at(index);
    if (word.equals("IS")) {
      return at(at(index + 1).equals("NOT") ? index + 2 : index + 1).equals("NULL");
    } else if (word.equals("NOT")) {
      return !at(index + 1).equals("NOT") && beginsTest(index + 1);
    } else if (word.equals("IN") || word.equals("BETWEEN")) {
      return isName(word.equals("IN") ? index + 2 : index + 1);
    }
    int length = COMPARISONS.contains(word + at(index + 1)) ? 2 : 1;
    int other = at(index + length).equals("-") ? index + length + 1 : index + length;
    return (length == 2 || COMPARISONS.contains(word)) && (isName(other) || is(other, Type.NUMBER));
  }

  /** Whether a token ends a comparison's operator, and the left side has a type. */
  private boolean endsComparison(int index) {
    return is(index, Type.SYMBOL)
        && (is(index - 1, Type.SYMBOL) && COMPARISONS.contains(at(index - 1) + at(index))
            ? endsTypedValue(index - 2)
            : COMPARISONS.contains(at(index)) && endsTypedValue(index - 1));
  }

  /** Whether a token ends {@code IS}, {@code IS NOT} or {@code IS [NOT] DISTINCT FROM}. */
  private boolean endsIs(int index) {
    int last = at(index).equals("FROM") && at(index - 1).equals("DISTINCT") ? index - 2 : index;
    return at(at(last).equals("NOT") ? last - 1 : last).equals("IS");
  }

  /** Whether what precedes IN or BETWEEN, perhaps with NOT, has a type. */
  private boolean endsSubject(int index) {
    return endsTypedValue(at(index).equals("NOT") ? index - 1 : index);
  }

  /** A parameter or a lone string literal would itself take its type from the other side. */
  private boolean endsTypedValue(int index) {
    return isName(index)
        || is(index, Type.NUMBER)
        || (is(index, Type.STRING) && !BEFORE_CONDITIONS.contains(at(index - 1)))
        || at(index).equals(")")
        || at(index).equals("]");
  }

  /** Whether no operator follows a token that binds more tightly than a comparison. */
  private boolean endsOperand(int index) {
    String next = at(index + 1);
    return is(index + 1, Type.WORD)
        ? !next.equals("AT") && !next.equals("COLLATE")
        : index + 1 == tokens.size() || AFTER_OPERANDS.contains(next);
  }

  private boolean beginsItem(int index) {
    return at(index - 1).equals("(") || at(index - 1).equals(",");
  }

  private boolean isItem(int index) {
    return beginsItem(index) && (at(index + 1).equals(",") || at(index + 1).equals(")"));
  }

  private boolean becomesJson(int index) {
    return levels.element().items == Items.JSON && isItem(index);
  }

  private boolean becomesElement(int index) {
    return levels.element().items == Items.ELEMENTS
        && (beginsItem(index) || at(index - 1).equals("["))
        && AFTER_OPERANDS.contains(at(index + 1));
  }

  private boolean isAssignment(int index) {
    return levels.element().clause.equals("SET") && at(index).equals("=");
  }

  /** See {@link Place#updatesColumn}. Hibernate puts the sum into parentheses. */
  private boolean updatesColumn(int index) {
    boolean beginsNewValue = levels.element().beginsNewValue;
    if (at(index - 1).equals("(") && at(index - 2).equals("COALESCE")) {
      int close = at(index + 3).equals(".") ? index + 5 : index + 3;
      return beginsNewValue && isName(index + 2) && at(close).equals(")") && endsOperand(close);
    }
    int column = at(index - 3).equals(".") ? index - 4 : index - 2;
    if (!isName(column) || !(at(index - 1).equals("+") || at(index - 1).equals("-"))) {
      return false;
    }
    return at(column - 1).equals("(") && at(column - 2).equals("=")
        ? beginsNewValue && at(index + 1).equals(")") && endsOperand(index + 1)
        : isAssignment(column - 1) && endsOperand(index);
  }

  /** See {@link Place#resultEnd}. */
  private int resultEnd(int index) {
    Iterator<Level> outward = levels.iterator();
    Level level = outward.next();
    int first = index;
    int last = index;
    while (at(first - 1).equals("(") && at(last + 1).equals(")") && outward.hasNext()) {
      level = outward.next();
      first--;
      last++;
    }
    String before = at(first - 1);
    String after = at(last + 1);
    boolean isResult =
        (level.clause.equals("SELECT") || level.clause.equals("RETURNING"))
            && (before.equals(level.clause) || BEFORE_RESULTS.contains(before))
            && (last + 1 == tokens.size()
                || AFTER_OPERANDS.contains(after)
                || CLAUSES.contains(after));
    return isResult ? tokens.get(last).end() : 0;
  }

  /** Returns a word in upper case or a symbol. Any other token, or none, is an empty string. */
  private String at(int index) {
    return is(index, Type.WORD) || is(index, Type.SYMBOL)
        ? SqlNames.upper(tokens.get(index).unquoted(sql))
        : "";
  }

  private boolean isName(int index) {
    return is(index, Type.WORD) || is(index, Type.QUOTED);
  }

  private boolean is(int index, Type type) {
    return index >= 0 && index < tokens.size() && tokens.get(index).type() == type;
  }

  private static Set<String> setOf(String words) {
    return Set.of(words.split(" "));
  }
}
