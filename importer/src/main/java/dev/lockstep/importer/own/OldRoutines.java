package dev.lockstep.importer.own;

import dev.lockstep.importer.dumpformat.RoutineSignature;
import dev.lockstep.jdbc.result.OwningConnection;
import dev.lockstep.sql.catalog.OldPaths;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineParser;
import dev.lockstep.sql.syntax.routine.RoutineText;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives the routines in a dump of format 1 the {@link OldPaths} that an upgrade would. What a body
 * needs shows only when all objects exist, so each routine begins with its whole path.
 */
final class OldRoutines {
  /** The routines that have got their whole path. */
  private final List<Routine> routines = new ArrayList<>();

  /** Takes a CREATE FUNCTION or PROCEDURE that has just run. */
  void add(Words create, Connection connection) throws SQLException {
    Routine routine = parse(create.sql());
    if (connection.unwrap(OwningConnection.class).client().agreedFormat(0)
        >= FirstFormat.RELATIVE_PATHS) {
      setPath(routine, OldPaths.whole(routine), connection);
      routines.add(routine);
      return;
    }
    // Store it as an earlier release does, so that the end of the upgrade migrates it.
    RoutineView stored = viewOf(routine, connection);
    if (!stored.hasOldPath()) {
      OwnDumpImport.execute(
          connection,
          "DROP VIEW %s; %s"
              .formatted(SqlNames.quoted(stored.name()), stored.withOldPath(true).sql()));
    }
  }

  private static Routine parse(String create) throws SQLException {
    Words words = new Words(create, ClientTokens.of(create));
    Words.Range name = new Words.Range(2, words.afterName(2));
    String stored =
        name.size() == 1
            ? words.unquoted(2)
            : new QualifiedName(words.unquoted(2), words.unquoted(4)).stored();
    try {
      return RoutineParser.routine(words.replace(name, SqlNames.quoted(stored)));
    } catch (StatementException e) {
      throw new SQLException(e.getMessage(), e);
    }
  }

  /** Returns the view of the youngest routine of a name. */
  private static RoutineView viewOf(Routine routine, Connection connection) throws SQLException {
    return RoutineView.of(
        new SchemaReader()
            .readFromNode(connection).objects(SchemaObject.Kind.ROUTINE).stream()
                .filter(object -> SqlNames.same(object.name(), routine.name()))
                .toList()
                .getLast());
  }

  private static void setPath(Routine routine, List<String> path, Connection connection)
      throws SQLException {
    OwnDumpImport.execute(
        connection,
        "ALTER "
            + RoutineSignature.of(routine)
            + (path == null ? " RESET search_path" : RoutineText.searchPath(path)));
  }

  void shortenPaths(Connection connection) throws SQLException {
    if (routines.isEmpty()) {
      return;
    }
    OldPaths paths = new OldPaths(new SchemaReader().readFromNode(connection));
    for (Routine routine : routines) {
      List<String> path = paths.of(routine);
      if (!OldPaths.whole(routine).equals(path)) {
        setPath(routine, path, connection);
      }
    }
  }
}
