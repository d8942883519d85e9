package dev.lockstep.server.execute;

import dev.lockstep.sql.facts.bytecode.Program;
import dev.lockstep.sql.facts.bytecode.TableNames;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The constraints that some writes could violate, as far as their bytecode tells.
 *
 * @param written the lower-case names of the tables that they may change
 * @param definitions those of these tables and of their indexes
 * @param keys the foreign keys of which they open both tables, and change one
 */
record ReachedConstraints(
    Set<String> written, List<StoredDefinition> definitions, List<ForeignKey> keys) {

  /** Finds none in SQLite's mode, whose errors stay as SQLite words them. */
  static ReachedConstraints of(Collection<String> writes, Connection connection)
      throws SQLException {
    if (!SqlMode.isStandard(connection)) {
      return new ReachedConstraints(Set.of(), List.of(), List.of());
    }
    Set<Integer> openedRoots = new HashSet<>();
    Set<Integer> writtenRoots = new HashSet<>();
    for (String sql : writes) {
      Program bytecode = Program.explain(connection, sql);
      openedRoots.addAll(bytecode.roots());
      writtenRoots.addAll(bytecode.writtenRoots());
    }
    Set<String> opened = names(openedRoots, connection);
    Set<String> written = names(writtenRoots, connection);
    List<StoredDefinition> definitions = new ArrayList<>();
    List<ForeignKey> keys = new ArrayList<>();
    for (StoredDefinition object : StoredDefinition.ofTypes(connection, "table", "index")) {
      String table = SqlNames.lower(object.table());
      if (written.contains(table)) {
        definitions.add(object);
      }
      if (object.type().equals("table") && opened.contains(table)) {
        keys.addAll(ForeignKey.of(object, connection));
      }
    }
    keys.removeIf(key ->
        !opened.contains(key.parent())
            || (!written.contains(key.parent()) && !written.contains(key.child())));
    return new ReachedConstraints(written, definitions, keys);
  }

  private static Set<String> names(Set<Integer> roots, Connection connection) throws SQLException {
    return TableNames.of(connection, roots, List.of()).stream()
        .map(SqlNames::lower)
        .collect(Collectors.toSet());
  }
}
