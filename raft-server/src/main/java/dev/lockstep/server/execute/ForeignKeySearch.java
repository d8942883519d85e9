package dev.lockstep.server.execute;

import dev.lockstep.server.command.Violation;
import dev.lockstep.sql.runtime.connection.Stepping;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteUpdateListener;

/**
 * Finds out which of several foreign keys a write has violated, which SQLite does not tell. It runs
 * the write again, and so fails again. This time a RETURNING clause tests each row for its parents,
 * and the update hook notes the deleted rows, whose children are looked up afterwards. Neither the
 * schema nor a setting of the connection changes.
 */
final class ForeignKeySearch implements SQLiteUpdateListener {
  private static final int ROWS_MAX = 100_000;
  private static final String ORPHAN = "lockstep orphan ";

  private final Connection connection;
  private final StatementShape write;
  private final Object[] parameters;

  /** Gives the write its original clock and random numbers. */
  private final Runnable rewind;

  private final Map<Type, Map<String, Set<Long>>> changes = new HashMap<>();
  private int rows;

  ForeignKeySearch(Connection connection, String sql, Object[] parameters, Runnable rewind) {
    this.connection = connection;
    this.write = StatementShape.of(sql);
    this.parameters = parameters;
    this.rewind = rewind;
  }

  /** Returns the violated key among the candidates, or null if that remains in doubt. */
  Violation.Key among(List<ForeignKey> keys) throws SQLException {
    String target = target();
    List<ForeignKey> own = keys.stream().filter(key -> key.child().equals(target)).toList();
    // A row may refer to one that the same statement adds later, so these keys come last.
    ForeignKey orphaned = run(own.stream().filter(key -> !key.refersToItsTable()).toList());
    if (orphaned != null) {
      return orphaned.violated(false);
    } else if (rows > ROWS_MAX) {
      return null;
    }
    // RESTRICT ends the write at once, before other children may have gone.
    for (boolean restricts : List.of(true, false)) {
      for (ForeignKey key : keys) {
        if (key.restrictsDeletion() == restricts && leavesChildren(key)) {
          return key.violated(true);
        }
      }
    }
    if (own.stream().anyMatch(ForeignKey::refersToItsTable)) {
      orphaned = run(own.stream().filter(ForeignKey::refersToItsTable).toList());
    }
    return orphaned != null ? orphaned.violated(false) : onlyRemaining(keys, target);
  }

  /** What is left are changes of referenced keys, and the writes of SQLite's triggers. */
  private Violation.Key onlyRemaining(List<ForeignKey> keys, String target) {
    List<Violation.Key> remaining = new ArrayList<>();
    for (ForeignKey key : keys) {
      if (!changed(Type.UPDATE, key.parent()).isEmpty()) {
        remaining.add(key.violated(true));
      }
      if (!key.child().equals(target)
          && !(changed(Type.INSERT, key.child()).isEmpty()
              && changed(Type.UPDATE, key.child()).isEmpty())) {
        remaining.add(key.violated(false));
      }
    }
    return remaining.size() == 1 ? remaining.get(0) : null;
  }

  /** Returns the lower-case name of the table that an INSERT or UPDATE writes, or else null. */
  private String target() {
    int at = write.verb() + (write.word(write.verb() + 1).equals("OR") ? 3 : 1);
    at += write.word(at).equals("INTO") ? 1 : 0;
    return write.word(write.verb()).equals("DELETE")
        ? null
        : SqlNames.lower(write.text(write.isSymbol(at + 1, '.') ? at + 2 : at));
  }

  /** Runs the write, and returns the first of these keys in which a row lacks its parent. */
  private ForeignKey run(List<ForeignKey> tested) throws SQLException {
    SQLiteConnection sqlite = (SQLiteConnection) connection;
    rewind.run();
    sqlite.addUpdateListener(this);
    try (PreparedStatement statement = connection.prepareStatement(withTests(tested))) {
      Stepping.start(statement, parameters);
      return null;
    } catch (SQLException e) {
      String message = SqlErrors.classify(e).error().message();
      for (int i = 0; i < tested.size(); i++) {
        if (message.equals(ORPHAN + i)) {
          return tested.get(i);
        }
      }
      if (!message.contains(RestrictedKeys.MESSAGE)) {
        throw e;
      }
      return null;
    } finally {
      sqlite.removeUpdateListener(this);
    }
  }

  private String withTests(List<ForeignKey> tested) {
    if (tested.isEmpty()) {
      return write.sql();
    }
    StringBuilder test = new StringBuilder("CASE");
    for (int i = 0; i < tested.size(); i++) {
      test.append(
          " WHEN %s THEN lockstep_error(%s)"
              .formatted(tested.get(i).isOrphan(), Words.string(ORPHAN + i)));
    }
    test.append(" END");
    for (int i = 0; i < write.tokens().size(); i++) {
      if (write.word(i).equals("RETURNING")) {
        int end = write.tokens().get(i).end();
        return write.sql().substring(0, end) + " " + test + "," + write.sql().substring(end);
      }
    }
    return write.sql() + "\nRETURNING " + test;
  }

  @Override
  public void onUpdate(Type type, String database, String table, long rowid) {
    if (++rows <= ROWS_MAX) {
      changes
          .computeIfAbsent(type, any -> new HashMap<>())
          .computeIfAbsent(SqlNames.lower(table), any -> new HashSet<>())
          .add(rowid);
    }
  }

  private Set<Long> changed(Type type, String table) {
    return changes.getOrDefault(type, Map.of()).getOrDefault(table, Set.of());
  }

  /** Whether a deleted parent, which is back now, has a child that the write has not touched. */
  private boolean leavesChildren(ForeignKey key) throws SQLException {
    for (long parent : changed(Type.DELETE, key.parent())) {
      try (PreparedStatement query = connection.prepareStatement(key.children())) {
        query.setLong(1, parent);
        try (ResultSet child = query.executeQuery()) {
          while (child.next()) {
            if (!changed(Type.DELETE, key.child()).contains(child.getLong(1))
                && !changed(Type.UPDATE, key.child()).contains(child.getLong(1))) {
              return true;
            }
          }
        }
      }
    }
    return false;
  }
}
