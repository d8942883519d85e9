package dev.lockstep.sql.lower;

import dev.lockstep.sql.catalog.IndexTerms;
import dev.lockstep.sql.lower.rewrite.Assumption;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.inverted.Candidates;
import dev.lockstep.sql.runtime.inverted.InvertedIndex;
import dev.lockstep.sql.runtime.inverted.SearchOperator;
import dev.lockstep.sql.runtime.inverted.TermFamily;
import dev.lockstep.sql.runtime.inverted.TermKind;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.type.function.InvertedKeys;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the candidates for one lowered condition on the columns of one row. It reads the SQL that
 * SQLite runs, and not the bound tree, so it cannot overlook a conversion of either operand.
 */
final class SearchedCondition {
  private static final String BOOLEAN_MARKER = "LOCKSTEP_BOOLEAN";

  /** A test of {@code subject} that an index of this kind on the subject serves. */
  private record Test(TermKind kind, SearchOperator operator, Expression subject, String value) {}

  private final String sql;
  private final List<InvertedIndex> indexes;
  private final Context context;

  /** The first parameter of each pattern that is searched for. */
  private final List<Integer> patterns = new ArrayList<>();

  SearchedCondition(String sql, List<InvertedIndex> indexes, Context context) {
    this.sql = sql;
    this.indexes = indexes;
    this.context = context;
  }

  /** Returns null if no index serves the condition. */
  @Nullable Candidates candidates() throws StatementException {
    Candidates all = of(parse(sql));
    boolean wouldTakeAllRows =
        all != null
            && !patterns.isEmpty()
            && context.assumes(new Assumption.LacksTrigram(List.copyOf(patterns)));
    return wouldTakeAllRows ? null : all;
  }

  private static Expression parse(String sql) throws StatementException {
    return new SqlParser(sql, Dialect.SQLITE).parseExpression();
  }

  private @Nullable Candidates of(Expression condition) throws StatementException {
    Expression node = condition.ungrouped();
    if (node.form() == Form.CAST && node.name().equals(BOOLEAN_MARKER)) {
      return of(node.operand(0));
    }
    boolean isChoice = node.form() == Form.PREDICATE && node.name().equals("OR");
    if (isChoice || (node.form() == Form.PREDICATE && node.name().equals("AND"))) {
      List<Candidates> parts = new ArrayList<>();
      for (Expression operand : chainOf(node)) {
        Candidates part = of(operand);
        if (part != null) {
          parts.add(part);
        } else if (isChoice) {
          return null;
        }
      }
      return parts.isEmpty() ? null : isChoice ? Candidates.ofAny(parts) : Candidates.ofAll(parts);
    } else if (node.form() == Form.PREDICATE && node.name().equals("GLOB")) {
      return ofPattern(node.operand(0), node.operand(1));
    }
    return node.form() == Form.CALL ? ofCall(node) : null;
  }

  /** Returns the operands of a chain such as {@code a OR b OR c}, which the parser has nested. */
  private static Deque<Expression> chainOf(Expression chain) {
    Deque<Expression> operands = new ArrayDeque<>();
    Expression rest = chain;
    while (rest.form() == Form.PREDICATE && rest.name().equals(chain.name())) {
      operands.addFirst(rest.operand(1));
      rest = rest.operand(0).ungrouped();
    }
    operands.addFirst(rest);
    return operands;
  }

  private @Nullable Candidates ofCall(Expression call) throws StatementException {
    return switch (call.name()) {
      case "lockstep_jsonb_contains" -> of(call, TermKind.JSONB_PATHS, SearchOperator.CONTAINS, 0);
      case "lockstep_jsonb_exists" -> of(call, TermKind.JSONB, SearchOperator.HAS_KEY, 0);
      case "lockstep_jsonb_exists_any" -> of(call, TermKind.JSONB, SearchOperator.HAS_ANY_KEY, 0);
      case "lockstep_jsonb_exists_all" -> of(call, TermKind.JSONB, SearchOperator.HAS_ALL_KEYS, 0);
      case "lockstep_array_contains" -> of(call, arrayKind(call), SearchOperator.CONTAINS, 0);
      case "lockstep_array_overlap" ->
          of(call, arrayKind(call), SearchOperator.OVERLAPS, isConstant(call.operand(0)) ? 1 : 0);
      case "lockstep_array_any" -> ofElement(call);
      default -> null;
    };
  }

  /** The last argument names the type of the elements. */
  private static TermKind arrayKind(Expression call) {
    return TermKind.ofArray(call.operand(call.operands().size() - 1).name());
  }

  private @Nullable Candidates of(
      Expression call, TermKind kind, SearchOperator operator, int subject)
      throws StatementException {
    Expression value = call.operand(1 - subject);
    return isConstant(value)
        ? search(new Test(kind, operator, call.operand(subject), value.span().in(sql)))
        : null;
  }

  /** For {@code item = ANY (array)}. */
  private @Nullable Candidates ofElement(Expression call) throws StatementException {
    Expression item = call.operand(0);
    String array = "lockstep_array(" + item.span().in(sql) + ")";
    return isConstant(item) && call.operand(1).span().in(sql).equals("'='")
        ? search(new Test(arrayKind(call), SearchOperator.OVERLAPS, call.operand(2), array))
        : null;
  }

  private @Nullable Candidates ofPattern(Expression text, Expression pattern)
      throws StatementException {
    if (!isConstant(pattern) || !mayHaveTrigram(pattern)) {
      return null;
    }
    Expression subject = InvertedKeys.sourceOfTrigrams(text);
    Candidates found =
        search(
            new Test(TermKind.TRIGRAMS, SearchOperator.MATCHES, subject, pattern.span().in(sql)));
    Expression parameter = firstParameter(pattern);
    if (found != null && parameter != null) {
      patterns.add(Integer.valueOf(parameter.name()));
    }
    return found;
  }

  /** Looks into a literal pattern, also if it is translated only when the statement runs. */
  private static boolean mayHaveTrigram(Expression pattern) {
    Expression glob = InvertedKeys.sourceOfTrigrams(pattern);
    if (glob.isCallOf("lockstep_glob")) {
      Expression like = InvertedKeys.sourceOfTrigrams(glob.operand(0));
      return like.form() != Form.STRING || Assumption.LacksTrigram.hasTrigram(like.name());
    }
    return glob.form() != Form.STRING || TermFamily.hasTrigram(glob.name());
  }

  private static @Nullable Expression firstParameter(Expression node) {
    if (node.form() == Form.PARAMETER) {
      return node;
    }
    for (Expression operand : node.operands()) {
      Expression parameter = firstParameter(operand);
      if (parameter != null) {
        return parameter;
      }
    }
    return null;
  }

  private static boolean isConstant(Expression value) {
    return !value.contains(part ->
        part.query() != null
            || (part.form() == Form.COLUMN && !part.isWord("TRUE") && !part.isWord("FALSE")));
  }

  private @Nullable Candidates search(Test test) throws StatementException {
    for (InvertedIndex index : indexes) {
      for (int i = 0; i < index.keys().size(); i++) {
        InvertedIndex.Key key = index.keys().get(i);
        if (key.kind().serves(test.kind())
            && IndexTerms.areAlike(parse(key.sql()), test.subject())) {
          return Candidates.of(index, i, test.kind(), test.operator(), test.value());
        }
      }
    }
    return null;
  }
}
