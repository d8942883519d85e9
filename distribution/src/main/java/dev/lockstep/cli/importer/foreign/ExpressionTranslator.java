package dev.lockstep.cli.importer.foreign;

import dev.lockstep.cli.importer.core.ColumnKind;
import dev.lockstep.cli.importer.core.ImportSql;
import dev.lockstep.cli.importer.dialect.DumpToken;
import dev.lockstep.cli.importer.dialect.DumpTokens;
import dev.lockstep.sql.text.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Translates a default, condition or generated-column expression to SQLite's dialect.
 *
 * <p>Operand types are tracked, because the same expression can mean something else in SQLite. For
 * example, SQLite divides a stored decimal 10.00 as an integer, and {@code date + 1} adds 1 to the
 * year. Expressions that SQLite rejects are detected by {@link DefinitionProbe}.
 */
final class ExpressionTranslator {
  /** Functions that SQLite has under the same name with another meaning. */
  private static final Set<String> FALSE_FRIENDS =
      Set.of("random", "format", "quote", "hex", "log", "timediff", "json_type", "json_extract");

  private static final Map<String, String> SYNONYMS =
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

  private static final String[] KEYWORDS =
      "AND OR NOT IN IS LIKE BETWEEN CASE WHEN THEN ELSE END DISTINCT FROM".split(" ");

  /**
   * A translated operand.
   *
   * @param kind null for operators, keywords and NULL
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
  static String translate(DumpTokens expression, DumpTable table, DumpContext context) {
    ExpressionTranslator translator = new ExpressionTranslator(context, table);
    String sql = translator.sequence(expression.copy()).sql;
    return translator.keepsMeaning ? sql : null;
  }

  /**
   * Translates all remaining tokens as one expression, such as {@code a + b * 2}. The expression
   * gets the widest of its operands' types.
   */
  private Term sequence(DumpTokens in) {
    List<Term> terms = new ArrayList<>();
    while (!in.isEnd()) {
      terms.add(term(in));
    }
    StringBuilder sql = new StringBuilder();
    Term widest = new Term("", null);
    boolean isProductFraction = false;
    for (int i = 0; i < terms.size(); i++) {
      Term term = terms.get(i);
      Term left = terms.get(Math.max(0, i - 1));
      Term right = terms.get(Math.min(terms.size() - 1, i + 1));
      boolean hasFraction = isProductFraction || right.isFraction();
      switch (term.sql) {
        case "/" -> sql.append(hasFraction || context.isMySql() ? " * 1.0" : "");
        case "%" -> keepsMeaning &= !hasFraction;
        case "+", "-" -> keepsMeaning &= !left.isTemporal() && !right.isTemporal();
        case "||" -> keepsMeaning &= !context.isMySql() && !left.isFraction() && !hasFraction;
        case "LIKE" -> keepsMeaning &= context.isMySql() != context.target().isStandardMode();
        default -> {}
      }
      boolean continuesProduct = term.kind != null || term.sql.equals("*") || term.sql.equals("/");
      isProductFraction = continuesProduct && (isProductFraction || term.isFraction());
      widest = widest.kind == null || term.isFraction() || term.isTemporal() ? term : widest;
      boolean isAttached = i == 0 || term.sql.equals(",");
      sql.append(isAttached ? "" : " ").append(term.sql);
    }
    return new Term(sql.toString(), widest.kind);
  }

  private Term term(DumpTokens in) {
    if (in.skip("=", "ANY")) {
      return list("IN", in.group());
    }
    if (in.skip("<>", "ALL")) {
      return list("NOT IN", in.group());
    }
    boolean isTypedLiteral = in.peek().type() == DumpToken.Type.STRING && in.peek(1).is("::");
    Term term = isTypedLiteral ? typedLiteral(in) : primary(in);
    while (in.skip("::")) {
      term = cast(term, type(in));
    }
    return term;
  }

  private Term primary(DumpTokens in) {
    if (in.isAt("(")) {
      Term inner = sequence(in.group());
      return new Term("(" + inner.sql + ")", inner.kind);
    }
    if (in.isAt(KEYWORDS) || in.isAt("NULL", "TRUE", "FALSE")) {
      return new Term(in.keyword(), null);
    }
    if (in.peek().isName()) {
      return columnOrCall(in);
    }
    DumpToken token = in.take();
    return switch (token.type()) {
      case NUMBER ->
          new Term(
              token.text(), token.text().matches("\\d+") ? ColumnKind.WHOLE : ColumnKind.NUMBER);
      case STRING -> new Term(token.sql(), ColumnKind.TEXT);
      case BYTES -> new Term(token.sql(), ColumnKind.BLOB);
      default -> {
        // JSON's operator ->> arrives as two tokens.
        boolean isArrow = token.is("->");
        keepsMeaning &= isArrow || token.text().matches("[-+*/%,&|=<>]|[<>!]=|<>|\\|\\|");
        yield new Term(token.sql() + (isArrow && in.skip(">") ? ">" : ""), null);
      }
    };
  }

  private Term columnOrCall(DumpTokens in) {
    DumpColumn column = in.peek(1).is("(") ? null : table.findColumn(in.peek().text());
    if (column != null) {
      in.take();
      return new Term(ImportSql.quoted(column.name), column.type.kind());
    }
    String name = SqlNames.lower(in.name().name());
    boolean isCall = in.isAt("(");
    DumpTokens arguments = in.group();
    if (NOW.contains(name)) {
      return new Term("CURRENT_TIMESTAMP", ColumnKind.TIMESTAMP);
    }
    if (name.equals("current_date") || name.equals("curdate")) {
      return new Term("CURRENT_DATE", ColumnKind.DATE);
    }
    if (name.equals("current_time") || name.equals("curtime")) {
      return new Term("CURRENT_TIME", ColumnKind.TIME);
    }
    keepsMeaning &= isCall && name.matches("\\w+") && !FALSE_FRIENDS.contains(name);
    return call(name, arguments);
  }

  private Term call(String name, DumpTokens arguments) {
    if (context.isMySql() && name.equals("concat")) {
      // Use ||, because MySQL's concat() returns NULL if any argument is NULL, whereas SQLite's
      // concat() does not.
      List<Term> parts = arguments.items().stream().map(this::sequence).toList();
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
    Term inner = sequence(arguments);
    return new Term(
        function + "(" + inner.sql + ")",
        function.endsWith("length") ? ColumnKind.WHOLE : inner.kind);
  }

  /**
   * Translates an array comparison back to IN or NOT IN. PostgreSQL dumps {@code IN (1, 2)} as
   * {@code = ANY (ARRAY[1, 2])}.
   */
  private Term list(String operator, DumpTokens operand) {
    DumpTokens array = operand.isAt("(") ? operand.group() : operand;
    keepsMeaning &= array.skip("ARRAY");
    return new Term(operator + " (" + sequence(array.group()).sql + ")", null);
  }

  private Term typedLiteral(DumpTokens in) {
    DumpToken literal = in.take();
    in.take();
    DumpType type = type(in);
    String sql = ValueTranslator.constant(literal, type, context);
    // Reject types that are imported as TEXT, such as intervals and ranges: SQLite would compare or
    // add their values as strings.
    keepsMeaning &= sql != null && (type.caveat().isEmpty() || type.equals(DumpType.ENUM));
    return new Term(String.valueOf(sql), type.kind());
  }

  private DumpType type(DumpTokens in) {
    DumpColumn holder = new DumpColumn("");
    DumpTypes.readPostgres(
        in,
        holder,
        name -> context.schema().types.get(name.withDefaultSchema(table.name.schema())));
    return holder.type;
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
