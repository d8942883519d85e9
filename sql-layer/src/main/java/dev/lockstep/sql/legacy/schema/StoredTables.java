package dev.lockstep.sql.legacy.schema;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.ForeignKey;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Clause;
import dev.lockstep.sql.catalog.TableModel.Kind;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Reads the columns and foreign keys of a stored CREATE TABLE as SQLite reads them. */
final class StoredTables {
  /** SQLite reports these types in upper case, and all others as they are written. */
  private static final Set<String> STRICT_TYPES =
      Set.of("ANY", "BLOB", "INT", "INTEGER", "REAL", "TEXT");

  private StoredTables() {}

  static List<CatalogTable.Column> columnsOf(TableModel table) {
    String rowid = table.rowidAlias();
    Clause key = table.clauses(Kind.PRIMARY_KEY).stream().findFirst().orElse(null);
    boolean keyRefusesNull = table.isStrict() || !table.hasRowid();
    List<CatalogTable.Column> columns = new ArrayList<>();
    for (Definition.Column column : table.columns()) {
      int position = key == null ? 0 : key.position(column.name());
      boolean isRowid = column.name().equals(rowid);
      boolean notNull = isRowid || (position > 0 && keyRefusesNull);
      boolean generated = false;
      String defaultText = null;
      for (Constraint constraint : column.constraints()) {
        if (constraint.rule() instanceof Constraint.Nullable nullable) {
          notNull |= !nullable.allowed();
        } else if (constraint.rule() instanceof Constraint.Default given) {
          defaultText = withoutParentheses(table.text(given.value().span()));
        }
        generated |= constraint.rule() instanceof Constraint.Generated;
      }
      columns.add(
          new CatalogTable.Column(
              column.name(),
              declaration(table.text(column.type().span())),
              notNull,
              isRowid,
              /* hidden= */ false,
              generated,
              position,
              CatalogTable.Column.asExpression(defaultText)));
    }
    return List.copyOf(columns);
  }

  /** Of a type that begins with a quoted word, SQLite keeps only that word. */
  private static String declaration(String written) {
    boolean isQuoted = !written.isEmpty() && "\"'`[".indexOf(written.charAt(0)) >= 0;
    String type = isQuoted ? Words.of(written).unquoted(0) : written;
    return STRICT_TYPES.contains(SqlNames.upper(type)) ? SqlNames.upper(type) : type;
  }

  private static String withoutParentheses(String value) {
    return value.startsWith("(") ? value.substring(1, value.length() - 1).trim() : value;
  }

  static List<ForeignKey> foreignKeysOf(TableModel table) {
    List<ForeignKey> keys = new ArrayList<>();
    for (Clause clause : table.clauses(Kind.FOREIGN_KEY)) {
      Constraint.ForeignKey key = (Constraint.ForeignKey) clause.rule();
      keys.add(
          0,
          new ForeignKey(
              table.name(),
              clause.columns().stream().map(column -> asDeclared(column, table)).toList(),
              key.parent().name(),
              key.parentColumns(),
              action(key, Definition.Event.DELETE),
              action(key, Definition.Event.UPDATE)));
    }
    return List.copyOf(keys);
  }

  private static String asDeclared(String column, TableModel table) {
    return table.columns().stream()
        .map(Definition.Column::name)
        .filter(name -> SqlNames.same(name, column))
        .findFirst()
        .orElse(column);
  }

  /** If a key has several actions for an event, the last one counts. */
  private static String action(Constraint.ForeignKey key, Definition.Event event) {
    return key.reactions().stream()
        .filter(reaction -> reaction.event() == event)
        .map(Constraint.Reaction::action)
        .reduce(Constraint.Action.NO_ACTION, (earlier, later) -> later)
        .name()
        .replace('_', ' ');
  }
}
