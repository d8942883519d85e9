package dev.lockstep.sql.ddl.mode;

import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TypeName;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.Words;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Finds what SQLite's mode does not enforce in the columns of CREATE TABLE and ADD COLUMN. */
public final class ColumnDeclarations {

  private ColumnDeclarations() {}

  /**
   * Returns a warning if a DDL statement declares a decimal, date or timestamp column, which
   * SQLite's mode does not enforce. Returns null otherwise.
   */
  public static String warning(StatementShape shape) {
    for (Definition.Column column : typedColumns(parse(shape))) {
      String type = firstWord(column.type());
      String difference =
          switch (ColumnType.of(type).kind()) {
            case DECIMAL -> "is computed in floating point and not rounded to its scale";
            case DATE, TIMESTAMP -> "is not checked, and + and - take it for a number";
            default -> null;
          };
      if (difference != null) {
        return "in SQLite's mode, the "
            + type
            + " column "
            + column.name()
            + " "
            + difference
            + "; "
            + SqlMode.SWITCH
            + " changes that";
      }
    }
    return null;
  }

  /** Returns what SQLite's mode ignores in the declared columns, apart from {@link #warning}. */
  static Set<ModeDifference> differences(StatementShape shape) {
    Set<ModeDifference> found = EnumSet.noneOf(ModeDifference.class);
    StatementTree tree = parse(shape);
    for (Definition.Column column : typedColumns(tree)) {
      switch (ColumnType.of(firstWord(column.type())).kind()) {
        case INTEGER, REAL -> found.add(ModeDifference.NUMBER);
        case BOOLEAN -> found.add(ModeDifference.BOOLEAN);
        case UUID -> found.add(ModeDifference.UUID);
        case TIME -> found.add(ModeDifference.TIME);
        case TEXT -> {
          if (column.type().text().endsWith(")")) {
            found.add(ModeDifference.LENGTH);
          }
        }
        case DECIMAL, DATE, TIMESTAMP, CUSTOM, ANY -> {}
      }
    }
    if (tree instanceof Definition.CreateTable create) {
      TableModel table = new TableModel(new SourceText(shape.sql()), create);
      if (table.isStrict()) {
        return Set.of();
      } else if (hasNullableKey(table)) {
        found.add(ModeDifference.NULL_KEY);
      }
    }
    return found;
  }

  private static boolean hasNullableKey(TableModel table) {
    return table.rowidAlias() == null
        && table.hasRowid()
        && table.clauses(TableModel.Kind.PRIMARY_KEY).stream()
            .flatMap(key -> key.columns().stream())
            .anyMatch(column -> !table.isNotNull(column));
  }

  /** Returns the tree of CREATE TABLE or ALTER TABLE, and null for any other statement. */
  private static StatementTree parse(StatementShape shape) {
    return shape.kind() == StatementKind.DDL && shape.word(1).equals("TABLE")
        ? SqlParser.tryParse(shape.sql())
        : null;
  }

  private static List<Definition.Column> typedColumns(StatementTree tree) {
    List<Definition.Column> columns = List.of();
    if (tree instanceof Definition.CreateTable table) {
      columns = table.columns();
    } else if (tree instanceof Definition.AlterTable alter
        && alter.actions().get(0) instanceof Alteration.AddColumn add) {
      columns = List.of(add.column());
    }
    return columns.stream().filter(column -> !column.type().text().isEmpty()).toList();
  }

  /** Returns the word that names a type's family, such as the INT of {@code INT AUTO_INCREMENT}. */
  private static String firstWord(TypeName type) {
    return Words.of(type.text()).unquoted(0);
  }
}
