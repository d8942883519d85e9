package dev.lockstep.importer.own;

import dev.lockstep.importer.dumpformat.RoutineSignature;
import dev.lockstep.sql.catalog.OldPaths;
import dev.lockstep.sql.legacy.schema.SchemaReader;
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
  private final List<Routine> routines = new ArrayList<>();

  /** Returns a CREATE FUNCTION or PROCEDURE with the whole path. */
  String withWholePath(String create) throws SQLException {
    Words words = new Words(create, ClientTokens.of(create));
    Words.Range name = new Words.Range(2, words.afterName(2));
    String stored =
        name.size() == 1
            ? words.unquoted(2)
            : new QualifiedName(words.unquoted(2), words.unquoted(4)).stored();
    try {
      routines.add(RoutineParser.routine(words.replace(name, SqlNames.quoted(stored))));
    } catch (StatementException e) {
      throw new SQLException(e.getMessage(), e);
    }
    return words.text(0, words.size()) + RoutineText.searchPath(OldPaths.whole(routines.getLast()));
  }

  void shortenPaths(Connection connection) throws SQLException {
    if (routines.isEmpty()) {
      return;
    }
    OldPaths paths = new OldPaths(new SchemaReader().readFromNode(connection));
    for (Routine routine : routines) {
      List<String> path = paths.of(routine);
      if (!OldPaths.whole(routine).equals(path)) {
        OwnDumpImport.execute(
            connection,
            "ALTER "
                + RoutineSignature.of(routine)
                + (path == null ? " RESET search_path" : RoutineText.searchPath(path)));
      }
    }
  }
}
