package dev.lockstep.sql.facts.determinism;

import dev.lockstep.sql.facts.bytecode.Program;
import dev.lockstep.sql.facts.bytecode.VirtualTables;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Refuses a RETURNING clause that could read or fill a change feed. SQLite runs the clause before
 * or after the TEMP triggers that fill feeds, depending on a memory address, so replicas would
 * differ.
 */
public final class ReturningRules {
  /** Finds the sequences with triggers, apart from those for limits, which write no other table. */
  private static final String WITH_OWN_TRIGGERS =
      ("SELECT 1 FROM main.sqlite_schema WHERE %s AND lower(name) IN (SELECT lower(tbl_name)"
              + " FROM main.sqlite_schema WHERE type = 'trigger' AND name NOT GLOB '%s*')")
          .formatted(SequenceUpdate.IS_SEQUENCE, SequenceUpdate.LIMIT_PREFIX);

  private ReturningRules() {}

  /** Checks a compiled statement, given the root pages of the tables that store feeds. */
  public static void check(
      StatementShape shape,
      Program program,
      Set<Integer> feedRoots,
      VirtualTables virtualTables,
      Connection connection)
      throws StatementException, SQLException {
    if (feedRoots.isEmpty()) {
      return;
    }
    boolean hasSubquery = clause(shape).anyMatch(i -> beginsSubquery(shape, i));
    if (hasSubquery && virtualTables.reaches(program, feedRoots)) {
      throw Refusal.unsupported(
          "a write that reads a feed cannot have a subquery in RETURNING; query the feed"
              + " afterwards");
    }
    if (program.calls(NextValueFunction.NAME)
        && (hasSubquery
            || clause(shape).anyMatch(i -> SqlNames.same(shape.text(i), NextValueFunction.NAME)))
        && hasSequenceTrigger(connection)) {
      throw Refusal.unsupported(
          "RETURNING cannot use nextval() while there is a feed and a sequence has a trigger");
    }
  }

  /** Returns the positions of the RETURNING clause's tokens. */
  private static IntStream clause(StatementShape shape) {
    return IntStream.range(0, shape.tokens().size())
        .dropWhile(i -> !shape.word(i).equals("RETURNING"));
  }

  private static boolean beginsSubquery(StatementShape shape, int index) {
    return shape.word(index).equals("SELECT")
        || (shape.word(index).equals("IN") && !shape.isSymbol(index + 1, '('));
  }

  private static boolean hasSequenceTrigger(Connection connection) throws SQLException {
    try (Statement query = connection.createStatement();
        ResultSet names = query.executeQuery(WITH_OWN_TRIGGERS)) {
      return names.next();
    }
  }
}
