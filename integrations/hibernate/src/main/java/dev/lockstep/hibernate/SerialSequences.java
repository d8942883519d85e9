package dev.lockstep.hibernate;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.hibernate.boot.Metadata;
import org.hibernate.mapping.Table;

/**
 * Recognizes the sequence of a serial key, such as {@code item_id_seq}. Other sequences are tables,
 * but this one is known only to functions such as {@code nextval}.
 */
final class SerialSequences {
  private static final String FIND =
      "SELECT 1 FROM sqlite_schema t, pragma_table_info(t.name) c WHERE t.type = 'table'"
          + " AND lower(t.sql) REGEXP 'serial|identity|auto_?increment' AND c.type = 'INTEGER'"
          + " AND c.pk = 1 AND lower(t.name || '_' || c.name || '_seq') = lower(?1)"
          + " AND NOT EXISTS (SELECT 1 FROM pragma_table_info(?1))";

  private SerialSequences() {}

  static boolean exists(String name, Connection connection) throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(FIND)) {
      query.setString(1, name);
      try (ResultSet row = query.executeQuery()) {
        return row.next();
      }
    }
  }

  /** Keeps Hibernate from demanding or creating a table for such a sequence. */
  static void omitTables(Metadata metadata, Connection connection) throws SQLException {
    boolean autoCommit = connection.getAutoCommit();
    connection.setAutoCommit(true);
    try {
      for (Table table : metadata.collectTableMappings()) {
        if (table.getColumnSpan() == 1 && exists(table.getName(), connection)) {
          // The schema tools skip a table that stands for a query.
          table.setSubselect("select 1");
        }
      }
    } finally {
      connection.setAutoCommit(autoCommit);
    }
  }
}
