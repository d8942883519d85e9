package dev.lockstep.server.execute;

import dev.lockstep.protocol.CascadingDrop;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.stored.DatabaseSettings;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Keeps DROP TABLE from silently changing other tables. SQLite deletes a table's rows before it
 * drops the table, which runs actions such as ON DELETE CASCADE.
 *
 * <p>Such a drop is refused or gives a warning, as the setting {@code cascading_drop} says. If the
 * transaction ends with another table in the dropped one's place, the drop was part of a rebuild.
 * The commit then fails, unless the children have been restored or dropped too.
 *
 * <p>Each command or transaction has its own instance, which decides identically on all replicas.
 * All table names are in lower case.
 */
final class DropGuard {
  /** What a statement has done to a table. */
  sealed interface Change {}

  private record Drop(String table, List<ChildKeys> children) implements Change {}

  private record Rename(String from, String to) implements Change {}

  /** A write that has read from a table. */
  private record Copy(String table) implements Change {}

  /** A change, with SQLite's schema version after it. A rollback sets that version back. */
  private record Event(Change change, int schemaVersion) {}

  private final SqliteWriter writer;
  private final Connection connection;
  private final List<Event> events = new ArrayList<>();

  DropGuard(SqliteWriter writer) {
    this.writer = writer;
    this.connection = writer.connection();
  }

  /** Forgets the changes that have been rolled back. Call before each statement. */
  void forgetUndone() throws SQLException {
    if (!events.isEmpty()) {
      int version = writer.schemaVersion();
      events.removeIf(event -> event.schemaVersion - version > 0);
    }
  }

  /** Returns the drop or rename that a definition is about to make, or null. */
  Change beforeDefinition(String sql) throws SQLException {
    Words words = Words.of(sql);
    if (words.are(0, "DROP", "TABLE")) {
      String table = tableAt(words, words.are(2, "IF", "EXISTS") ? 4 : 2);
      return exists(table) ? new Drop(table, ChildKeys.below(table, connection)) : null;
    }
    int action = words.isSymbol(3, '.') ? 5 : 3;
    return words.are(0, "ALTER", "TABLE") && words.are(action, "RENAME", "TO")
        ? new Rename(tableAt(words, 2), tableAt(words, action + 2))
        : null;
  }

  /**
   * Records a change after its statement has run.
   *
   * @return a warning for the client, or the empty text
   * @throws StatementRefused if a drop has changed other tables, and the database forbids that
   */
  String afterDefinition(Change change) throws SQLException, StatementRefused {
    if (!(change instanceof Drop drop)) {
      record(change);
      return "";
    }
    List<ChildKeys> changed = new ArrayList<>();
    for (ChildKeys child : drop.children) {
      if (!child.areIn(child.table(), connection)) {
        changed.add(child);
      }
    }
    String tables =
        changed.stream().map(ChildKeys::table).distinct().collect(Collectors.joining(", "));
    if (!changed.isEmpty() && !DatabaseSettings.read(connection).cascadingDrop()) {
      throw new StatementRefused(
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST.code(),
          ("cannot drop table %s, because that would delete or change rows of %s. Drop the"
                  + " referring tables or their foreign keys first. To rebuild the table, run"
                  + " PRAGMA foreign_keys = OFF first. To allow such drops, run ALTER DATABASE SET"
                  + " cascading_drop = on")
              .formatted(drop.table, tables));
    }
    record(new Drop(drop.table, changed));
    return changed.isEmpty() ? "" : CascadingDrop.warning(drop.table, tables);
  }

  /**
   * Notes if a write has copied from a table after a cascade. Dropping that table then does not
   * excuse its missing rows, because they are missing in the copy too.
   */
  void afterWrite(String sql) throws SQLException {
    if (events.stream().noneMatch(e -> e.change instanceof Drop d && !d.children.isEmpty())) {
      return;
    }
    Words words = Words.of(sql);
    if (words.isOneOf(0, "INSERT", "REPLACE", "WITH") || words.are(0, "CREATE", "TABLE")) {
      boolean inSources = false;
      for (int i = 0; i < words.size(); i++) {
        if (inSources && words.tokens().get(i).isName()) {
          Copy copy = new Copy(SqlNames.lower(words.unquoted(i)));
          if (!events.contains(new Event(copy, writer.schemaVersion())) && exists(copy.table)) {
            record(copy);
          }
        }
        inSources |= words.are(i, "FROM");
      }
    }
  }

  /** Fails if a rebuild has lost rows of other tables. Call before the commit. */
  void checkRebuilds() throws SQLException, StatementRefused {
    forgetUndone();
    for (int i = 0; i < events.size(); i++) {
      if (events.get(i).change instanceof Drop drop
          && !drop.children.isEmpty()
          && isReplaced(drop.table, events.subList(0, i))) {
        checkChildren(drop, events.subList(i + 1, events.size()));
      }
    }
  }

  /** Whether a table now has the dropped table's name, or a name that it had before a rename. */
  private boolean isReplaced(String dropped, List<Event> earlier) throws SQLException {
    String name = dropped;
    for (int i = earlier.size() - 1; i >= 0; i--) {
      if (earlier.get(i).change instanceof Rename rename
          && rename.to.equals(name)
          && !exists(name)) {
        name = rename.from;
      }
    }
    return exists(name);
  }

  private void checkChildren(Drop drop, List<Event> later) throws SQLException, StatementRefused {
    Set<String> damaged = new TreeSet<>();
    for (ChildKeys child : drop.children) {
      if (lacksRows(child, later)) {
        damaged.add(child.table());
      }
    }
    if (!damaged.isEmpty()) {
      throw new StatementRefused(
          SqlState.FOREIGN_KEY_VIOLATION.code(),
          ("the transaction is rolled back, because DROP TABLE %s has deleted or changed rows of"
                  + " %s. Rebuild the table after PRAGMA foreign_keys = OFF: create a new one, drop"
                  + " the old one, and only then rename")
              .formatted(drop.table, String.join(", ", damaged)));
    }
  }

  /** Follows a changed child through its renames, to its own drop or to the commit. */
  private boolean lacksRows(ChildKeys child, List<Event> later) throws SQLException {
    String name = child.table();
    boolean copied = false;
    for (Event event : later) {
      if (event.change instanceof Rename rename && rename.from.equals(name)) {
        name = rename.to;
      } else if (event.change instanceof Copy copy && copy.table.equals(name)) {
        copied = true;
      } else if (event.change instanceof Drop drop && drop.table.equals(name)) {
        return copied && !child.areIn(child.table(), connection);
      }
    }
    return !child.areIn(name, connection);
  }

  private void record(Change change) throws SQLException {
    events.add(new Event(change, writer.schemaVersion()));
  }

  private boolean exists(String table) throws SQLException {
    return StoredTables.exists(table, connection);
  }

  /** Returns the name at a token, without its schema. */
  private static String tableAt(Words words, int index) {
    int name = words.isSymbol(index + 1, '.') ? index + 2 : index;
    return name < words.size() ? SqlNames.lower(words.unquoted(name)) : "";
  }
}
