package dev.lockstep.server.state;

import com.google.common.base.Strings;
import dev.lockstep.server.command.Digest;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.runtime.stored.SqlMode;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Looks up facts about the schema that are needed to apply log commands, such as which tables have
 * deferred constraints. Only the thread that owns the write connection may use it.
 */
public final class StoredSchema {
  private final SqliteWriter writer;

  StoredSchema(SqliteWriter writer) {
    this.writer = writer;
  }

  /**
   * Returns the lower-case names of the tables that may have a deferred constraint. The method only
   * searches each table's SQL for "deferr" (as in DEFERRABLE or DEFERRED), so it may return too
   * many tables.
   */
  public Set<String> deferringTables() throws SQLException {
    try (Statement statement = writer.connection().createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT lower(tbl_name) FROM sqlite_schema WHERE sql LIKE '%deferr%'")) {
      Set<String> tables = new HashSet<>();
      while (rows.next()) {
        tables.add(rows.getString(1));
      }
      return tables;
    }
  }

  /**
   * Returns a nonzero hash of the SQL mode and of all triggers and views. See {@code
   * Command.triggerDigest}.
   */
  public int triggerDigest() throws SQLException {
    Digest digest = Digest.ZERO;
    try (Statement statement = writer.connection().createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT sql FROM sqlite_schema WHERE type IN ('trigger', 'view') OR name = '"
                    + SqlMode.TABLE
                    + "' ORDER BY type, name")) {
      while (rows.next()) {
        byte[] sql = rows.getBytes(1);
        digest = digest.next(0, sql, sql.length);
      }
    }
    return (int) digest.low() | 1;
  }

  /** Returns a hash of all definitions. It is even and not 0, unlike any {@link #triggerDigest}. */
  public int wholeDigest() throws SQLException {
    int digest = (31 * SqlMode.catalogDigest(writer.connection()) + triggerDigest()) << 1;
    return digest == 0 ? 2 : digest;
  }

  public Definitions definitions() throws SQLException {
    Map<String, Definitions.Relation> relations = new HashMap<>();
    try (Statement statement = writer.connection().createStatement();
        ResultSet rows =
            statement.executeQuery(
                """
                SELECT lower(tbl_name), max(rowid) FILTER (WHERE type IN ('table', 'view')),
                  max(type = 'view'), max(sql) FILTER (WHERE type IN ('table', 'view')),
                  group_concat(sql, ';') FILTER (WHERE type IN ('index', 'trigger')),
                  group_concat(sql, ';' ORDER BY name) FILTER (WHERE type = 'trigger'),
                  max(type = 'trigger' AND name NOT GLOB '%s*' AND name NOT GLOB '%s*')
                FROM main.sqlite_schema GROUP BY 1
                """
                    .formatted(InternalTables.DERIVED_PREFIX, InternalTables.EXCLUSION_PREFIX))) {
      while (rows.next()) {
        relations.put(
            rows.getString(1),
            new Definitions.Relation(
                rows.getLong(2),
                rows.getBoolean(3),
                Strings.nullToEmpty(rows.getString(4)),
                Strings.nullToEmpty(rows.getString(5)),
                Strings.nullToEmpty(rows.getString(6)),
                rows.getBoolean(7)));
      }
    }
    return new Definitions(Map.copyOf(relations));
  }

  /** Returns the lower-case names of all views, and of virtual tables, which may read views. */
  public Set<String> views() throws SQLException {
    Set<String> names = new HashSet<>();
    try (Statement statement = writer.connection().createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT lower(name) FROM sqlite_schema WHERE type <> 'trigger' AND rootpage = 0")) {
      while (rows.next()) {
        names.add(rows.getString(1));
      }
    }
    return Set.copyOf(names);
  }

  /**
   * Returns whether the schema has a full-text search table. Such tables flush their writes at
   * commit time.
   */
  public boolean hasFullTextTables() throws SQLException {
    return schemaHas("type = 'table' AND rootpage = 0 AND sql LIKE '%fts%'");
  }

  /**
   * Returns whether a trigger, view or column default may call {@code changes()}, {@code
   * total_changes()} or {@code last_insert_rowid()}, whose results depend on the session. This is a
   * text search, but it does not mistake a name such as {@code order_changes} for {@code changes}.
   */
  boolean usesSession() throws SQLException {
    return schemaHas(
        "(lower(sql) GLOB '*[^a-z_]changes[^a-z_]*' OR sql LIKE '%total_changes%'"
            + " OR sql LIKE '%last_insert_rowid%') AND name NOT GLOB 'sqlite_lockstep_*'");
  }

  /**
   * Returns the name of a table that has a foreign key to a shadow table, or null if there is none.
   * A shadow table is an internal table in which a virtual table, such as an FTS5 full-text index,
   * stores its data.
   *
   * <p>Such a foreign key is dangerous. It makes each of FTS5's internal writes open a savepoint,
   * and each savepoint makes FTS5 write again. A write or commit then overflows the stack or
   * reports corruption.
   */
  String referringToShadowTable() throws SQLException {
    if (!schemaHas("type = 'table' AND rootpage = 0") || !schemaHas("sql LIKE '%references%'")) {
      return null;
    }
    try (Statement statement = writer.connection().createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT t.name FROM main.sqlite_schema AS t,"
                    + " pragma_foreign_key_list(t.name, 'main') AS f WHERE t.type = 'table'"
                    + " AND f.\"table\" COLLATE NOCASE IN (SELECT name FROM pragma_table_list"
                    + " WHERE schema = 'main' AND type = 'shadow') LIMIT 1")) {
      return row.next() ? row.getString(1) : null;
    }
  }

  private boolean schemaHas(String condition) throws SQLException {
    try (Statement statement = writer.connection().createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT EXISTS (SELECT 1 FROM sqlite_schema WHERE " + condition + ")")) {
      return row.next() && row.getInt(1) > 0;
    }
  }
}
