package dev.lockstep.cli.importer.foreign;

import dev.lockstep.cli.importer.core.ColumnKind;
import dev.lockstep.cli.importer.core.ImportReport;
import dev.lockstep.cli.importer.dialect.DumpName;
import dev.lockstep.cli.importer.dialect.DumpToken;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.Span;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Prepares PostgreSQL's expressions for the target, which translates them itself. This class only
 * undoes the spellings of pg_dump, and refuses what the target would run with another meaning.
 */
class TargetSql extends TreeWalker<NotImportable> {
  private static final Map<String, String> LIKE_OPERATORS =
      Map.of("~~", "LIKE", "!~~", "NOT LIKE", "~~*", "ILIKE", "!~~*", "NOT ILIKE");

  /** The functions that mean the same in SQLite's mode. */
  private static final Set<String> PLAIN_FUNCTIONS =
      Set.of("count", "sum", "min", "max", "coalesce", "nullif", "abs");

  /** The functions whose argument names a sequence, which the import may rename or replace. */
  private static final Set<String> SEQUENCE_FUNCTIONS = Set.of("nextval", "currval", "setval");

  final EditedText text;
  final DumpContext context;
  private final String searchSchema;

  TargetSql(String sql, DumpContext context, String searchSchema) {
    this.text = new EditedText(sql);
    this.context = context;
    this.searchSchema = searchSchema;
  }

  /** Returns an expression of a table's definition, or null if it would change its meaning. */
  static String of(DumpExpression expression, DumpTable table, DumpContext context) {
    if (expression.tree() == null) {
      return null;
    }
    SubstitutedColumns substituted = new SubstitutedColumns();
    substituted.addAll(table, context.target());
    TargetSql sql = new TargetSql(expression.text(), context, table.name.schema());
    try {
      substituted.expression(expression.tree());
      sql.expression(expression.tree());
      return sql.text.current();
    } catch (NotImportable e) {
      return null;
    }
  }

  @Override
  public void expression(Expression node) throws NotImportable {
    if (!context.target().isStandardMode() && !isPlain(node)) {
      throw new NotImportable(quote(node) + " needs the standard mode");
    }
    if (node.form() == Form.COMPARISON && comparison(node)) {
      return;
    }
    if (node.form() != Form.POSTFIX_CAST || node.operand(0).form() != Form.STRING) {
      super.expression(node);
    }
    switch (node.form()) {
      case POSTFIX_CAST, CAST, TYPED_LITERAL -> text.replace(node.span(), cast(node));
      case CALL -> call(node);
      case OPERATOR -> {
        if (LIKE_OPERATORS.containsKey(node.name())) {
          text.replace(
              node.span(),
              "(%s %s %s)"
                  .formatted(
                      current(node.operand(0)),
                      LIKE_OPERATORS.get(node.name()),
                      current(node.operand(1))));
        }
      }
      case BLOB, PARAMETER, COLLATE -> require(false, node);
      default -> {}
    }
  }

  /**
   * Whether a node, apart from its operands, means the same in SQLite's mode. A string needs a
   * cast, because {@code 't'} may stand for a boolean.
   */
  private static boolean isPlain(Expression node) {
    return switch (node.form()) {
      case NULL,
          NUMBER,
          COLUMN,
          STAR,
          GROUP,
          CONDITION,
          COMPARISON,
          PREDICATE,
          SEARCHED_CASE,
          SIMPLE_CASE,
          EXISTS,
          SUBQUERY ->
          true;
      case POSTFIX_CAST ->
          Set.of(Form.STRING, Form.NUMBER, Form.NULL).contains(node.operand(0).ungrouped().form());
      case CALL -> PLAIN_FUNCTIONS.contains(node.name());
      default -> false;
    };
  }

  /** Rewrites a comparison with an array or with a label of an enum. Returns false for others. */
  private boolean comparison(Expression node) throws NotImportable {
    String membership = DumpExpression.membership(node);
    if (membership == null && !node.name().matches("=|<>")) {
      return false;
    }
    List<Expression> others =
        membership == null ? List.of(node.operand(1)) : DumpExpression.members(node);
    expression(node.operand(0));
    for (Expression other : others) {
      if (other.form() == Form.POSTFIX_CAST
          && other.operand(0).form() == Form.STRING
          && typeOf(other).type.equals(DumpType.ENUM)) {
        text.replace(other.span(), current(other.operand(0)));
      } else {
        expression(other);
      }
    }
    if (membership != null) {
      text.replace(
          node.span(),
          "%s %s (%s)"
              .formatted(
                  current(node.operand(0)),
                  membership,
                  others.stream().map(this::current).collect(Collectors.joining(", "))));
    }
    return true;
  }

  private String cast(Expression node) throws NotImportable {
    Expression operand = node.operand(0).ungrouped();
    boolean isStandardMode = context.target().isStandardMode();
    boolean isString = operand.form() == Form.STRING;
    if (isString && isStandardMode && node.name().matches("(?i)\"?interval\"?")) {
      return "INTERVAL " + current(operand);
    }
    DumpColumn holder = typeOf(node);
    DumpType type = holder.type;
    require(!type.isSubstitute() && !holder.collation.equals("NOCASE"), node);
    String value =
        isString && !type.isCustom()
            ? ValueTranslator.constant(
                new DumpToken(DumpToken.Type.STRING, operand.name(), false), type, context)
            : current(node.operand(0));
    require(value != null, node);
    if (isString && type.standardType().variant() == ColumnType.Variant.WITH_ZONE) {
      // The constant is in UTC. Without an offset, each session would read it in its own zone.
      value = value.replaceFirst("'$", "+00'");
    }
    // pg_dump gives every string its type. Patterns and formats must stay plain literals.
    if (isString && type.declaration().matches("TEXT|VARCHAR")) {
      return value;
    }
    if (isStandardMode) {
      require(holder.collation.isEmpty(), node);
      return "CAST(" + value + " AS " + type.declaration() + ")";
    }
    // SQLite's mode has no such casts, so the literal must already be the result. A timestamp is
    // refused because it would be compared with a date as a text.
    boolean isResult =
        operand.form() != Form.NUMBER
            || (type.kind().isNumber() && operand.name().matches("-?\\d+"));
    require(
        isResult && type.kind() != ColumnKind.TIMESTAMP && !type.declaration().contains("("), node);
    return value;
  }

  private DumpColumn typeOf(Expression cast) {
    return DumpTypes.ofCast(cast, context, searchSchema);
  }

  private void call(Expression node) throws NotImportable {
    String name = node.name();
    DumpName qualified =
        new DumpName(Objects.requireNonNullElse(node.qualifier(), searchSchema), name);
    if (context.schema().importedFunctions.contains(qualified)) {
      return;
    } else if (context.schema().functions.contains(qualified)
        || (node.qualifier() != null && !node.qualifier().equals("pg_catalog"))) {
      throw new NotImportable("it calls " + name + ", which is left out");
    }
    // These two JSON functions are SQLite's, and take other arguments than PostgreSQL's.
    require(
        name.matches("(?!jsonb?_object$)\\w+")
            && !ExpressionTranslator.FALSE_FRIENDS.contains(name)
            && !SEQUENCE_FUNCTIONS.contains(name),
        node);
    int start = node.span().start();
    text.replace(
        new Span(start, start + text.original(node.span()).indexOf('(')),
        ExpressionTranslator.SYNONYMS.getOrDefault(name, name));
  }

  private String current(Expression node) {
    return text.current(node.span());
  }

  private void require(boolean condition, Expression node) throws NotImportable {
    if (!condition) {
      throw new NotImportable(quote(node) + " has no translation");
    }
  }

  private String quote(Expression node) {
    return (node.form() == Form.SORT_KEY ? "ORDER BY " : "")
        + ImportReport.shortened(text.original(node.span()));
  }
}
