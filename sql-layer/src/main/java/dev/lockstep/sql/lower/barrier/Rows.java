package dev.lockstep.sql.lower.barrier;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What matters about a table, view or query to the SELECT that reads it.
 *
 * @param hasAllNames whether SQLite is known to name the columns as listed
 * @param isJoin whether it may add several loops to its reader
 * @param risk that of finding the rows. SQLite may compute a column later, or never
 * @param floats whether it has a risky condition that SQLite may test in any loop of its reader
 * @param outerNames the names in it that refer to an enclosing query
 */
record Rows(
    List<Column> columns,
    boolean hasAllNames,
    Hiding hiding,
    boolean isJoin,
    Risk risk,
    boolean floats,
    List<Expression> outerNames) {

  static final Rows UNKNOWN =
      new Rows(List.of(), false, Hiding.NONE, false, Risk.NONE, false, List.of());

  /**
   * A column. SQLite puts its expression wherever the reader names it.
   *
   * @param origin null unless it shows a table's column unchanged
   */
  record Column(String name, Risk risk, @Nullable Origin origin, boolean inStar) {
    Column named(String other) {
      return new Column(other, risk, origin, true);
    }
  }

  /** A column of a table. */
  record Origin(CatalogTable table, CatalogTable.Column column) {}

  static Rows ofTable(CatalogTable table) {
    List<Column> columns =
        table.columns().stream()
            .map(
                each -> new Column(each.name(), Risk.NONE, new Origin(table, each), !each.hidden()))
            .toList();
    Risk risk = table.virtual() ? Risk.FAILS : Risk.NONE;
    return new Rows(columns, true, Hiding.NONE, false, risk, false, List.of());
  }

  /** Returns null if no column is known to have the name. */
  @Nullable Column column(String name) {
    return columns.stream().filter(each -> SqlNames.same(each.name, name)).findFirst().orElse(null);
  }

  Risk riskOfColumns() {
    return columns.stream().map(Column::risk).reduce(Risk.NONE, Risk::and);
  }

  /** Returns the risk of finding the rows, and computing all their columns. */
  Risk wholeRisk() {
    return risk.and(riskOfColumns());
  }

  /** Returns these rows with the names that a view or a common table lists, if it lists any. */
  Rows named(List<String> names) {
    if (names.isEmpty()) {
      return this;
    }
    List<Column> renamed = new ArrayList<>();
    for (String name : names) {
      renamed.add(
          names.size() == columns.size()
              ? columns.get(renamed.size()).named(name)
              : new Column(name, riskOfColumns(), null, true));
    }
    return new Rows(renamed, areDistinct(renamed), hiding, isJoin, risk, floats, outerNames);
  }

  /** Whether SQLite keeps the columns' names. It replaces repeated ones, TRUE and FALSE. */
  static boolean areDistinct(List<Column> columns) {
    Set<String> names = new HashSet<>(Set.of("true", "false"));
    return columns.stream().allMatch(column -> names.add(SqlNames.lower(column.name)));
  }

  /** Returns the rows of a set operation. */
  Rows and(Rows other) {
    List<Column> both = new ArrayList<>();
    for (Column column : columns) {
      Column second =
          columns.size() == other.columns.size()
              ? other.columns.get(both.size())
              : new Column("", other.riskOfColumns(), null, true);
      Origin origin = Objects.equals(column.origin, second.origin) ? column.origin : null;
      both.add(new Column(column.name, column.risk.and(second.risk), origin, true));
    }
    return new Rows(
        both,
        hasAllNames,
        hiding.and(other.hiding),
        isJoin || other.isJoin,
        risk.and(other.risk),
        floats || other.floats,
        Stream.concat(outerNames.stream(), other.outerNames.stream()).toList());
  }

  /** Returns these rows if finding them also evaluates something else. */
  Rows with(Effects effects) {
    return new Rows(
        columns,
        hasAllNames,
        hiding,
        isJoin,
        risk.and(effects.risk()),
        floats,
        Stream.concat(outerNames.stream(), effects.outerNames().stream()).toList());
  }

  /** Returns the rows of a query that SQLite runs apart from its reader's loops. */
  Rows apart(Hiding remaining) {
    return new Rows(columns, hasAllNames, remaining, false, wholeRisk(), false, outerNames);
  }
}
