package dev.lockstep.sql.ddl.source;

import dev.lockstep.sql.catalog.FullRows;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.TypeCheck;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The written text or the stored form of a table, with the parts in which the two can differ. */
public record TableText(String sql, Definition.CreateTable tree) {
  /**
   * Where expressions stand in a table.
   *
   * @param column in lower case; null for the constraints of the table
   * @param rule the class of a check, default or generated column
   */
  public record Place(String column, Class<?> rule) {
    public static Place ofDefault(String column) {
      return new Place(SqlNames.lower(column), Constraint.Default.class);
    }
  }

  public static TableText written(String sql) throws StatementException {
    return parse(sql, Dialect.EXTENDED);
  }

  public static TableText stored(String sql) throws StatementException {
    return parse(sql, Dialect.SQLITE);
  }

  private static TableText parse(String sql, Dialect dialect) throws StatementException {
    return new TableText(
        sql, (Definition.CreateTable) new SqlParser(sql, dialect).parseStatement());
  }

  /** Returns a table without the checks that enforce its types, and any other object as it is. */
  public static String withoutTypeChecks(String definition) {
    String stored = FullRows.unmarked(definition);
    if (!(SqlParser.tryParse(stored) instanceof Definition.CreateTable table)) {
      return stored;
    }
    StringBuilder plain = new StringBuilder();
    int copied = 0;
    for (Definition.Column column : table.columns()) {
      for (Constraint constraint : column.constraints()) {
        if (TypeCheck.isTypeCheck(constraint.span().in(stored))) {
          int start = constraint.span().start();
          int end = constraint.span().end();
          boolean keepsGap =
              stored.charAt(start - 1) != ' ' || Character.isLetter(stored.charAt(end));
          plain.append(stored, copied, keepsGap ? start : start - 1);
          copied = end;
        }
      }
    }
    return plain.append(stored.substring(copied)).toString();
  }

  /** Returns null if there is no such column. */
  public Definition.Column column(String name) {
    return tree.columns().stream()
        .filter(column -> SqlNames.same(name, column.name()))
        .findFirst()
        .orElse(null);
  }

  /** Returns the span of a column's type and constraints. */
  public static Span declaration(Definition.Column column) {
    int end = column.span().end();
    if (!column.type().text().isEmpty()) {
      return new Span(column.type().span().start(), end);
    }
    return new Span(
        column.constraints().isEmpty() ? end : column.constraints().get(0).span().start(), end);
  }

  /** Returns the primary key if it is a constraint of the table, and otherwise null. */
  Constraint tableKey() {
    return tree.constraints().stream().filter(TableText::isKey).findFirst().orElse(null);
  }

  boolean isInKey(Definition.Column column) {
    Constraint key = tableKey();
    return key == null
        ? column.constraints().stream().anyMatch(TableText::isKey)
        : ((Constraint.PrimaryKey) key.rule())
            .sortKeys().stream()
                .anyMatch(each -> SqlNames.same(column.name(), each.operand(0).bare().name()));
  }

  private static boolean isKey(Constraint constraint) {
    return constraint.rule() instanceof Constraint.PrimaryKey;
  }

  /** Returns the user's checks, defaults and generated columns. */
  public Map<Place, List<Constraint>> computations() {
    Map<Place, List<Constraint>> all = new LinkedHashMap<>();
    tree.columns()
        .forEach(column -> collect(SqlNames.lower(column.name()), column.constraints(), all));
    collect(null, tree.constraints(), all);
    return all;
  }

  private void collect(
      String column, List<Constraint> constraints, Map<Place, List<Constraint>> all) {
    for (Constraint each : constraints) {
      if (expression(each) != null && !TypeCheck.isTypeCheck(each.span().in(sql))) {
        all.computeIfAbsent(new Place(column, each.rule().getClass()), place -> new ArrayList<>())
            .add(each);
      }
    }
  }

  /** Returns null unless the constraint is a check, a default or a generated column. */
  public static Expression expression(Constraint constraint) {
    if (constraint.rule() instanceof Constraint.Check check) {
      return check.condition();
    } else if (constraint.rule() instanceof Constraint.Default given) {
      return given.value();
    }
    return constraint.rule() instanceof Constraint.Generated generated ? generated.value() : null;
  }

  public String expressionText(Constraint constraint) {
    return expression(constraint).span().in(sql);
  }
}
