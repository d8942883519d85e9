package dev.lockstep.sql.facts.bytecode;

import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Maps the root pages of tables and indexes to table names. */
public final class TableNames {
  private TableNames() {}

  /**
   * Returns the table names in alphabetical order, without Lockstep's internal tables.
   *
   * @param virtual names of virtual tables to include, which have no root page
   */
  public static List<String> of(
      Connection connection, Set<Integer> roots, Collection<String> virtual) throws SQLException {
    Set<String> names = new TreeSet<>(SqlNames.ORDER);
    names.addAll(virtual);
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT rootpage, tbl_name FROM main.sqlite_schema WHERE rootpage > 0"
                    + " UNION ALL SELECT 1, 'sqlite_schema'")) {
      while (rows.next()) {
        String name = rows.getString(2);
        if (roots.contains(rows.getInt(1)) && !name.startsWith(InternalTables.PREFIX)) {
          names.add(name);
        }
      }
    }
    return new ArrayList<>(names);
  }
}
