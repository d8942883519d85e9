package dev.lockstep.calcite.types;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.pipeline.inference.UntypedException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.JoinConditionType;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * Expands {@code *} over NATURAL and USING joins. SQLite keeps the join columns at their positions
 * in the first table, whereas the standard and Calcite put them first.
 */
final class SharedColumns {
  /** Looks up a table by name, and returns null if there is none. */
  @FunctionalInterface
  interface Tables {
    CatalogTable table(String name) throws SQLException;
  }

  private final Tables tables;
  private final List<SqlNode> columns = new ArrayList<>();
  private final Set<String> seen = new HashSet<>();

  private SharedColumns(Tables tables) {
    this.tables = tables;
  }

  /** Whether the FROM clause contains a NATURAL or USING join. */
  static boolean in(SqlNode from) {
    return from instanceof SqlJoin join
        && (shares(join) || in(join.getLeft()) || in(join.getRight()));
  }

  private static boolean shares(SqlJoin join) {
    return join.isNatural() || join.getConditionType() == JoinConditionType.USING;
  }

  /**
   * Returns the columns that {@code *} expands to.
   *
   * @throws UntypedException if a source is not a table, or a RIGHT or FULL join has shared columns
   */
  static List<SqlNode> of(SqlNode from, Tables tables) throws UntypedException, SQLException {
    SharedColumns shared = new SharedColumns(tables);
    shared.add(from, new HashSet<>());
    return shared.columns;
  }

  /**
   * Adds the columns of a FROM item.
   *
   * @param without lower-case names of join columns that an earlier table has already supplied
   */
  private void add(SqlNode from, Set<String> without) throws UntypedException, SQLException {
    if (!(from instanceof SqlJoin join)) {
      addTable(from, without);
      return;
    }
    add(join.getLeft(), without);
    Set<String> shared = new HashSet<>();
    if (join.isNatural()) {
      shared.addAll(seen);
    } else if (join.getConditionType() == JoinConditionType.USING) {
      for (SqlNode name : (SqlNodeList) join.getCondition()) {
        shared.add(lower(((SqlIdentifier) name).getSimple()));
      }
    }
    if (!shared.isEmpty()
        && (join.getJoinType() == JoinType.FULL || join.getJoinType() == JoinType.RIGHT)) {
      throw new UntypedException("shared columns of an outer join");
    }
    add(join.getRight(), shared);
  }

  private void addTable(SqlNode from, Set<String> without) throws UntypedException, SQLException {
    SqlNode source = from;
    String alias = null;
    if (from.getKind() == SqlKind.AS) {
      source = ((SqlCall) from).operand(0);
      alias = ((SqlIdentifier) ((SqlCall) from).operand(1)).getSimple();
    }
    CatalogTable table =
        source instanceof SqlIdentifier identifier && identifier.isSimple()
            ? tables.table(identifier.getSimple())
            : null;
    if (table == null) {
      throw new UntypedException("shared columns of what is no table");
    }
    String name = alias == null ? ((SqlIdentifier) source).getSimple() : alias;
    for (CatalogTable.Column column : table.columns()) {
      if (!column.hidden() && !without.contains(lower(column.name()))) {
        columns.add(new SqlIdentifier(List.of(name, column.name()), SqlParserPos.ZERO));
      }
      seen.add(lower(column.name()));
    }
  }

  private static String lower(String name) {
    return SqlNames.lower(name);
  }
}
