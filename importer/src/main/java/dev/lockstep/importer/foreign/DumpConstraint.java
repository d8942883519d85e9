package dev.lockstep.importer.foreign;

import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;

/**
 * A constraint or an index, in the dump's dialect.
 *
 * @param name empty if it has none
 * @param definition the SQL without the name, such as {@code CHECK (price > 0)}, by which the
 *     constraints of different tables are compared
 * @param condition that of a CHECK or partial index; otherwise null
 * @param reference null unless this is a foreign key
 * @param omissions the clauses that the import cannot keep, for the report
 */
record DumpConstraint(
    Kind kind,
    String name,
    String definition,
    List<Key> keys,
    DumpExpression condition,
    Constraint.ForeignKey reference,
    List<String> omissions) {
  enum Kind {
    PRIMARY_KEY,
    UNIQUE,
    FOREIGN_KEY,
    CHECK,
    INDEX,
    UNIQUE_INDEX;

    String sql() {
      return name().replace('_', ' ');
    }
  }

  /** A column or expression of a key. The collation may be empty. */
  record Key(DumpExpression value, String collation, boolean descending) {
    static Key ofColumn(String name) {
      return new Key(DumpExpression.ofColumn(name), "", false);
    }

    static Key of(Expression sortKey, String sql) {
      Expression value = sortKey.operand(0);
      boolean isCollated = value.form() == Form.COLLATE;
      return new Key(
          DumpExpression.of(isCollated ? value.operand(0) : value, sql),
          isCollated ? value.name() : "",
          ((Detail.Order) sortKey.detail()).descending());
    }

    /** Returns the column in lower case, also for MySQL's prefix {@code name(20)}. */
    String columnName() {
      return value.tree() == null ? "" : SqlNames.lower(value.tree().name());
    }
  }

  static DumpConstraint check(String name, DumpExpression condition) {
    return new DumpConstraint(
        Kind.CHECK, name, "CHECK (" + condition + ")", List.of(), condition, null, List.of());
  }

  boolean isIndex() {
    return kind == Kind.INDEX || kind == Kind.UNIQUE_INDEX;
  }

  /** The columns of a key, in lower case. */
  List<String> columnNames() {
    return keys.stream().map(Key::columnName).toList();
  }

  /** Returns the text that identifies this constraint or index in the import report. */
  String description() {
    return isIndex() && !name.isEmpty() ? SqlNames.lower(kind.sql()) + " " + name : definition;
  }
}
