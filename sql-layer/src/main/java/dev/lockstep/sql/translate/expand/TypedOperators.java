package dev.lockstep.sql.translate.expand;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Spells PostgreSQL's operators, arrays and subscripts so that SQLite can parse them. Those whose
 * meaning depends on types become a placeholder, which the binder implements: {@code a @> b}
 * becomes {@code lockstep_operator('@>', a, b)}.
 */
public final class TypedOperators {
  /** The function whose first argument names the operator. */
  public static final String PLACEHOLDER = "lockstep_operator";

  /** Keeps a call below SQLite's limit for arguments. */
  private static final int ELEMENTS_MAX = 90;

  private static final Pattern ARRAY_TYPE =
      Pattern.compile("(?is)([^\\[]+?)(?:\\sARRAY|(?:\\sARRAY\\s?)?\\[[\\d\\s\\[\\]]*+)");

  private static final Map<String, String> SYNONYMS =
      Map.of(
          "~~",
          "LIKE",
          "!~~",
          "NOT LIKE",
          "~~*",
          "ILIKE",
          "!~~*",
          "NOT ILIKE",
          "!=",
          "<>",
          "==",
          "=");

  private final EditedText text;

  /**
   * The expanded elements of each {@code ARRAY[…]} so far, which the text no longer tells apart.
   */
  private final Map<Span, List<String>> arrays = new HashMap<>();

  TypedOperators(EditedText text) {
    this.text = text;
  }

  /**
   * Returns the new text of a node whose operands are expanded, or null if it is no such operator.
   */
  String expand(Expression node) throws StatementException {
    return switch (node.form()) {
      case COMPARISON, LIKE -> isQuantified(node) ? quantified(node) : null;
      case OPERATOR -> isQuantified(node) ? quantified(node) : operator(node);
      case ARRAY -> array(arrays.computeIfAbsent(node.span(), span -> operands(node)));
      case SUBSCRIPT -> subscript(node);
      case CAST, POSTFIX_CAST ->
          elementType(node) == null
              ? null
              : call("::[]", List.of(sql(node.operand(0)), Words.string(elementType(node))));
      default -> null;
    };
  }

  private String operator(Expression node) {
    String name = nameOf(node);
    List<String> sides = operands(node);
    return switch (name) {
      case "[]=" -> sides.get(0) + " = " + call(name, sides);
      case "^" -> "power(" + String.join(", ", sides) + ")";
      case "LIKE", "NOT LIKE" -> "((%s) %s (%s))".formatted(sides.get(0), name, sides.get(1));
      case "ILIKE", "NOT ILIKE" ->
          "((%s) %s %s() || (%s))"
              .formatted(
                  sides.get(0),
                  name.replace("ILIKE", "LIKE"),
                  StandardSyntax.ILIKE_MARKER,
                  sides.get(1));
      case "NOT SIMILAR TO" -> "(NOT " + call("SIMILAR TO", sides) + ")";
      default -> call(name, sides);
    };
  }

  private static String nameOf(Expression operator) {
    return SYNONYMS.getOrDefault(operator.name(), operator.name().replace("??", "?"));
  }

  private static String array(List<String> elements) {
    if (elements.size() <= ELEMENTS_MAX) {
      return call("ARRAY", elements);
    }
    int half = elements.size() / 2;
    return "(%s || %s)"
        .formatted(
            array(elements.subList(0, half)), array(elements.subList(half, elements.size())));
  }

  private String subscript(Expression node) {
    List<String> operands = new ArrayList<>(operands(node));
    if (node.name().startsWith(":")) {
      operands.add(1, "1");
    }
    if (node.name().endsWith(":")) {
      operands.add(Integer.toString(Integer.MAX_VALUE));
    }
    return call(node.name().isEmpty() ? "[]" : "[:]", operands);
  }

  private static boolean isQuantified(Expression node) {
    return node.operands().size() > 1 && node.operand(1).form() == Form.QUANTIFIED;
  }

  /** Expands ANY or ALL of an array. Comparisons with a query or list are analytical forms. */
  private String quantified(Expression node) throws StatementException {
    List<Expression> members = node.operand(1).operands();
    String quantifier = node.operand(1).name().equals("ALL") ? "ALL" : "ANY";
    String test = nameOf(node) + " " + quantifier;
    if (members.size() != 1
        || !mayBeArray(members.get(0).ungrouped())
        || node.operands().size() > 2) {
      if (node.form() == Form.COMPARISON) {
        return null;
      }
      throw Refusal.unsupported(
              test + " takes only an array; for a query, write " + test + " (ARRAY(SELECT …))")
          .at(node.span());
    }
    String value = sql(node.operand(0));
    List<String> elements = listedElements(members.get(0));
    if (!elements.isEmpty() && (test.equals("= ANY") || test.equals("<> ALL"))) {
      return "%s %s (%s)"
          .formatted(value, test.equals("= ANY") ? "IN" : "NOT IN", String.join(", ", elements));
    }
    return call(quantifier, List.of(value, Words.string(nameOf(node)), sql(members.get(0))));
  }

  private static boolean mayBeArray(Expression member) {
    return switch (member.form()) {
      case SUBQUERY, NUMBER, NULL, BLOB, TYPED_LITERAL -> false;
      case STRING -> member.name().strip().startsWith("{");
      default -> !StandardSyntax.isWord(member, "TRUE") && !StandardSyntax.isWord(member, "FALSE");
    };
  }

  /** Returns the elements of {@code ARRAY[…]}, also under a cast. Any other array lists none. */
  private List<String> listedElements(Expression array) {
    Expression node = array.ungrouped();
    String type =
        node.form() == Form.CAST || node.form() == Form.POSTFIX_CAST ? elementType(node) : null;
    if (type == null) {
      return arrays.getOrDefault(node.span(), List.of());
    }
    return listedElements(node.operand(0)).stream()
        .map(each -> "CAST(" + each + " AS " + type + ")")
        .toList();
  }

  /** Returns the type of the elements if the node casts to an array, or else null. */
  private static String elementType(Expression cast) {
    Matcher array = ARRAY_TYPE.matcher(cast.name());
    return array.matches() ? StandardSyntax.typeName(array.group(1).strip()) : null;
  }

  private static String call(String name, List<String> operands) {
    return Stream.concat(Stream.of(Words.string(name)), operands.stream())
        .collect(Collectors.joining(", ", PLACEHOLDER + "(", ")"));
  }

  private List<String> operands(Expression node) {
    return node.operands().stream().map(this::sql).toList();
  }

  private String sql(Expression node) {
    return text.current(node.span());
  }
}
