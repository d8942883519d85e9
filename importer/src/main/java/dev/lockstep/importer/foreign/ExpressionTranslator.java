package dev.lockstep.importer.foreign;

import dev.lockstep.importer.core.ColumnKind;
import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.dialect.DumpToken;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.Precedence;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Translates a default, condition or generated-column expression to plain SQLite, in which the
 * import stages rows.
 *
 * <p>Operand types are tracked, because the same expression can mean something else in SQLite. For
 * example, SQLite divides a stored decimal 10.00 as an integer, and {@code date + 1} adds 1 to the
 * year. Expressions that SQLite rejects are detected by {@link DefinitionProbe}.
 */
final class ExpressionTranslator {
  /** Functions that SQLite has under the same name with another meaning. */
  static final Set<String> FALSE_FRIENDS =
      Set.of("random", "format", "quote", "hex", "log", "timediff", "json_type", "json_extract");

  static final Map<String, String> SYNONYMS =
      Map.of(
          "btrim", "trim",
          "char_length", "length",
          "character_length", "length",
          "lcase", "lower",
          "ucase", "upper",
          "uuid_generate_v4", "gen_random_uuid");

  private static final Set<String> NOW =
      Set.of(
          "now",
          "current_timestamp",
          "localtimestamp",
          "transaction_timestamp",
          "statement_timestamp");

  /**
   * A translated operand.
   *
   * @param kind null for NULL, TRUE and FALSE
   */
  private record Term(String sql, ColumnKind kind) {
    boolean isFraction() {
      return kind == ColumnKind.NUMBER || kind == ColumnKind.REAL;
    }

    boolean isTemporal() {
      return kind != null && kind.isTemporal();
    }
  }

  private final DumpContext context;
  private final DumpTable table;
  private boolean keepsMeaning = true;

  private ExpressionTranslator(DumpContext context, DumpTable table) {
    this.context = context;
    this.table = table;
  }

  /**
   * Translates an expression to SQLite's dialect. Returns null if its meaning cannot be preserved.
   */
  static String translate(DumpExpression expression, DumpTable table, DumpContext context) {
    if (expression.tree() == null) {
      return null;
    }
    ExpressionTranslator translator = new ExpressionTranslator(context, table);
    String sql = translator.term(expression.tree()).sql;
    return translator.keepsMeaning ? sql : null;
  }

  private Term term(Expression node) {
    String name = node.name();
    return switch (node.form()) {
      case NULL -> new Term("NULL", null);
      case NUMBER ->
          new Term(
              name.replaceFirst("^-", "- "),
              name.matches("-?\\d+") ? ColumnKind.WHOLE : ColumnKind.NUMBER);
      case STRING -> new Term(ImportSql.literal(name), ColumnKind.TEXT);
      case BLOB -> name.startsWith("B") ? untranslatable() : new Term(name, ColumnKind.BLOB);
      case CONDITION -> term(node.operand(0));
      case GROUP, ROW -> list("", terms(node.operands()));
      case COLUMN, NOW, CALL -> columnOrCall(node);
      case POSTFIX_CAST -> postfixCast(node);
      // ImportSql.literal writes a string with a NUL character as such a cast.
      case CAST ->
          node.operand(0).form() == Form.BLOB && name.equals("TEXT") && context.isMySql()
              ? new Term("CAST(" + term(node.operand(0)).sql + " AS TEXT)", ColumnKind.TEXT)
              : untranslatable();
      case SEARCHED_CASE, SIMPLE_CASE -> caseExpression(node);
      case SIGN, ARITHMETIC, BITWISE, CONCATENATION, JSON_PATH, COMPARISON, LIKE, PREDICATE ->
          operation(node);
      default -> untranslatable();
    };
  }

  private Term untranslatable() {
    keepsMeaning = false;
    return new Term("", null);
  }

  private List<Term> terms(List<Expression> nodes) {
    return nodes.stream().map(this::term).toList();
  }

  private static Term list(String prefix, List<Term> terms) {
    return new Term(
        terms.stream().map(Term::sql).collect(Collectors.joining(", ", prefix + "(", ")")),
        widest(terms));
  }

  private static ColumnKind widest(List<Term> terms) {
    ColumnKind widest = null;
    for (Term term : terms) {
      widest = widest == null || term.isFraction() || term.isTemporal() ? term.kind : widest;
    }
    return widest;
  }

  private Term operation(Expression node) {
    String membership = DumpExpression.membership(node);
    List<Term> terms = new ArrayList<>();
    for (int i = 0; i < (membership == null ? node.operands().size() : 1); i++) {
      Term term = term(node.operand(i));
      terms.add(Precedence.needsParentheses(node, i) ? list("", List.of(term)) : term);
    }
    if (membership != null) {
      terms.addAll(terms(DumpExpression.members(node)));
    }
    String operator = membership == null ? node.name() : membership;
    keepsMeaning &= meansTheSame(operator, terms);
    if (node.detail() instanceof Detail.Is is) {
      operator += (is.not() ? " NOT" : "") + (is.distinctFrom() ? " DISTINCT FROM" : "");
    } else if (operator.equals("/")
        && (context.isMySql() || terms.stream().anyMatch(Term::isFraction))) {
      operator = "* 1.0 /";
    }
    return new Term(print(operator, terms), widest(terms));
  }

  private boolean meansTheSame(String operator, List<Term> terms) {
    boolean hasFraction = terms.stream().anyMatch(Term::isFraction);
    return switch (operator.replace("NOT ", "")) {
      case "%" -> !hasFraction;
      case "+", "-" -> terms.stream().noneMatch(Term::isTemporal);
      case "||" -> !context.isMySql() && !hasFraction;
      case "LIKE" -> terms.size() == 2 && context.isMySql() != context.target().isStandardMode();
      case "*", "/", "&", "|", "->", "->>", "=", "<>", "!=", "<", "<=", ">", ">=" -> true;
      case "AND", "OR", "NOT", "IN", "IS", "BETWEEN" -> true;
      default -> false;
    };
  }

  private static String print(String operator, List<Term> terms) {
    String first = terms.get(0).sql;
    List<Term> others = terms.subList(1, terms.size());
    if (operator.endsWith("IN")) {
      return list(first + " " + operator + " ", others).sql;
    }
    // Only BETWEEN has a third operand.
    return others.isEmpty()
        ? operator + " " + first
        : first
            + " "
            + operator
            + " "
            + others.stream().map(Term::sql).collect(Collectors.joining(" AND "));
  }

  private Term caseExpression(Expression node) {
    List<Term> terms = terms(node.operands());
    int first = node.form() == Form.SIMPLE_CASE ? 1 : 0;
    StringBuilder sql = new StringBuilder(first == 0 ? "CASE" : "CASE " + terms.get(0).sql);
    List<Term> results = new ArrayList<>();
    for (int i = first; i < terms.size(); i += 2) {
      boolean isElse = i + 1 == terms.size();
      Term result = terms.get(isElse ? i : i + 1);
      sql.append(isElse ? " ELSE " : " WHEN " + terms.get(i).sql + " THEN ").append(result.sql);
      results.add(result);
    }
    return new Term(sql + " END", widest(results));
  }

  private Term columnOrCall(Expression node) {
    if (DumpExpression.isTruthValue(node)) {
      return new Term(SqlNames.upper(node.name()), null);
    }
    DumpColumn column = node.form() == Form.COLUMN ? table.findColumn(node.name()) : null;
    if (column != null) {
      return new Term(ImportSql.quoted(column.name), column.type.kind());
    }
    String name = SqlNames.lower(node.name());
    if (NOW.contains(name)) {
      return new Term("CURRENT_TIMESTAMP", ColumnKind.TIMESTAMP);
    }
    if (name.equals("current_date") || name.equals("curdate")) {
      return new Term("CURRENT_DATE", ColumnKind.DATE);
    }
    if (name.equals("current_time") || name.equals("curtime")) {
      return new Term("CURRENT_TIME", ColumnKind.TIME);
    }
    keepsMeaning &= isPlainCall(node) && name.matches("\\w+") && !FALSE_FRIENDS.contains(name);
    return call(name, terms(node.operands()));
  }

  /** Whether a node is a call with nothing but arguments and commas in its parentheses. */
  private static boolean isPlainCall(Expression node) {
    if (node.detail() instanceof Detail.Keywords keywords) {
      return Set.of("", ",").containsAll(keywords.beforeOperands());
    }
    return node.detail() instanceof Detail.Call call
        && !call.distinct()
        && !call.star()
        && node.clauses().isEmpty();
  }

  private Term call(String name, List<Term> parts) {
    if (context.isMySql() && name.equals("concat")) {
      // Use ||, because MySQL's concat() returns NULL if any argument is NULL, whereas SQLite's
      // concat() does not.

      keepsMeaning &= parts.stream().noneMatch(Term::isFraction);
      return new Term(
          parts.stream().map(Term::sql).collect(Collectors.joining(") || (", "((", "))")),
          ColumnKind.TEXT);
    }
    boolean countsBytes = context.isMySql() && name.equals("length");
    String function = countsBytes ? "octet_length" : SYNONYMS.getOrDefault(name, name);
    if (function.matches("lower|upper") && !context.target().isStandardMode()) {
      context.report().changed("lower() and upper() convert only A to Z", table.targetName);
    }
    Term call = list(function, parts);
    return function.endsWith("length") ? new Term(call.sql, ColumnKind.WHOLE) : call;
  }

  private Term postfixCast(Expression node) {
    DumpType type = DumpTypes.ofCast(node, context, table.name.schema()).type;
    Expression operand = node.operand(0);
    if (operand.form() != Form.STRING) {
      return cast(term(operand), type);
    }
    DumpToken literal = new DumpToken(DumpToken.Type.STRING, operand.name(), false);
    String sql = ValueTranslator.constant(literal, type, context);
    // Reject types that are imported as TEXT, such as ranges: SQLite would compare or
    // add their values as strings.
    keepsMeaning &= sql != null && (type.caveat().isEmpty() || type.equals(DumpType.ENUM));

    return new Term(String.valueOf(sql), type.kind());
  }

  private Term cast(Term operand, DumpType type) {
    ColumnKind from = operand.kind;
    ColumnKind to = type.kind();
    String sql = operand.sql;
    if (sql.equals("('now')") && to.isTemporal()) {
      // Old versions of PostgreSQL dump CURRENT_DATE as ('now'::text)::date.
      sql = "CURRENT_" + to;
    } else if (from == ColumnKind.TIMESTAMP && to == ColumnKind.DATE) {
      sql = "date(" + sql + ")";
    } else if (from == ColumnKind.WHOLE && type.equals(DumpType.TEXT)) {
      sql = "CAST(" + sql + " AS TEXT)";
    } else if (from == ColumnKind.NUMBER && to == ColumnKind.WHOLE) {
      sql = "CAST(round(" + sql + ") AS INTEGER)";
    } else if (from != null && from.isNumber() && to.isNumber() && to != ColumnKind.WHOLE) {
      sql = type.rounded(sql, context.target());
    } else {
      keepsMeaning &= from == null || from == to && !type.declaration().contains("(");
    }
    return new Term(sql, to);
  }
}
