package dev.lockstep.importer.foreign;

import dev.lockstep.importer.core.ColumnKind;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpToken;
import dev.lockstep.importer.shared.Excerpt;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.Span;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Prepares the expressions of PostgreSQL's views for SQLite's mode. It undoes the spellings of
 * pg_dump, and refuses what SQLite would run with another meaning.
 */
class TargetSql extends TreeWalker<NotImportable> {

  /** The functions that mean the same in SQLite's mode. */
  private static final Set<String> PLAIN_FUNCTIONS =
      Set.of("count", "sum", "min", "max", "coalesce", "nullif", "abs");

  final EditedText text;
  final DumpContext context;
  private final String searchSchema;

  TargetSql(String sql, DumpContext context, String searchSchema) {
    this.text = new EditedText(sql);
    this.context = context;
    this.searchSchema = searchSchema;
  }

  @Override
  public void expression(Expression node) throws NotImportable {
    if (!isPlain(node)) {
      throw new NotImportable(quote(node) + " needs the standard mode");
    }
    if (node.form() == Form.COMPARISON && comparison(node)) {
      return;
    }
    if (node.form() != Form.POSTFIX_CAST || node.operand(0).form() != Form.STRING) {
      super.expression(node);
    }
    switch (node.form()) {
      case POSTFIX_CAST -> text.replace(node.span(), cast(node));
      case CALL -> call(node);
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

    boolean isString = operand.form() == Form.STRING;

    DumpColumn holder = typeOf(node);
    DumpType type = holder.type;
    require(!type.isSubstitute() && !holder.collation.equals("NOCASE"), node);
    String value =
        isString
            ? ValueTranslator.constant(
                new DumpToken(DumpToken.Type.STRING, operand.name(), false), type, context)
            : current(node.operand(0));
    require(value != null, node);

    // pg_dump gives every string its type. Patterns and formats must stay plain literals.
    if (isString && type.declaration().matches("TEXT|VARCHAR")) {
      return value;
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
    if (context.schema().functions.contains(qualified)
        || (node.qualifier() != null && !node.qualifier().equals("pg_catalog"))) {
      throw new NotImportable("it calls " + name + ", which is left out");
    }

    int start = node.span().start();
    text.replace(new Span(start, start + text.original(node.span()).indexOf('(')), name);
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
        + Excerpt.of(text.original(node.span()));
  }
}
