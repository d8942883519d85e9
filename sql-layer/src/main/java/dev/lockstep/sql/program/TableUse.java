package dev.lockstep.sql.program;

import dev.lockstep.sql.function.NextValueFunction;
import dev.lockstep.sql.rules.TextRules;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.StatementShape;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Set;

/**
 * The tables that one statement reads and writes under one schema, in lower case. They are those
 * whose b-trees its compiled program opens, so views, triggers and cascades are included, and an
 * index counts as its table. Unlike key ranges, which are advice, this decides what a read may see:
 * it depends on no analysis of the program's flow.
 *
 * @param reads null if its result may depend on more than the rows of user tables
 * @param writes null if it may change more than rows, or tables that its program does not name
 * @param addsUniqueKey whether later writes may reach more tables than they did before it: with
 *     another unique key, REPLACE and upserts run other cascades and triggers
 */
public record TableUse(Set<String> reads, Set<String> writes, boolean addsUniqueKey) {
  /** The value for a statement that may read and change anything. */
  public static final TableUse UNKNOWN = new TableUse(null, null, false);

  /** Longer statements are not analysed. */
  public static final int CHARACTERS_MAX = 16 << 10;

  /**
   * Compiles a query, an INSERT, an UPDATE or a DELETE. Of other statements, only CREATE INDEX and
   * savepoints are known to change no rows.
   *
   * @throws SQLException also if it does not compile
   */
  public static TableUse of(String sql, Connection connection) throws SQLException {
    StatementShape shape = StatementShape.of(sql);
    return switch (shape.kind()) {
      case QUERY, DML -> of(Program.explain(connection, sql), connection);
      case DDL -> ofDefinition(shape);
      case SAVEPOINT_CONTROL -> new TableUse(null, Set.of(), false);
      case PRAGMA_READ, PRAGMA_WRITE, TRANSACTION_CONTROL, MAINTENANCE, EXPLAIN, ACCESS -> UNKNOWN;
    };
  }

  private static TableUse ofDefinition(StatementShape shape) {
    boolean unique = shape.word(1).equals("UNIQUE");
    return shape.word(0).equals("CREATE") && shape.word(unique ? 2 : 1).equals("INDEX")
        ? new TableUse(null, Set.of(), unique)
        : UNKNOWN;
  }

  private static TableUse of(Program program, Connection connection) throws SQLException {
    Set<String> reads = tables(program.roots(), connection);
    Set<String> writes = tables(program.writtenRoots(), connection);
    boolean hiddenReads =
        !program.virtualTables().isEmpty()
            || reads.stream().anyMatch(table -> table.startsWith("sqlite_"));
    boolean hiddenWrites =
        program.writesVirtualTable()
            || program.calls(NextValueFunction.NAME)
            || writes.stream().anyMatch(table -> table.startsWith(TextRules.INTERNAL_PREFIX));
    return new TableUse(hiddenReads ? null : reads, hiddenWrites ? null : writes, false);
  }

  private static Set<String> tables(Set<Integer> roots, Connection connection) throws SQLException {
    Set<String> tables = new HashSet<>();
    Set<Integer> unnamed = new HashSet<>(roots);
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT rootpage, tbl_name FROM sqlite_schema")) {
      while (!unnamed.isEmpty() && row.next()) {
        if (unnamed.remove(row.getInt(1))) {
          tables.add(SqlNames.lower(row.getString(2)));
        }
      }
    }
    if (!unnamed.isEmpty()) {
      tables.add("sqlite_schema");
    }
    return Set.copyOf(tables);
  }
}
