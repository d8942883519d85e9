package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.facts.bytecode.Program;
import dev.lockstep.sql.facts.bytecode.RecentPrograms;
import dev.lockstep.sql.runtime.feed.Feed;
import dev.lockstep.sql.runtime.feed.Feeds;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lower-case names of the tables that one statement reads and writes. Every table that the
 * statement's SQLite bytecode opens is included, so views, triggers and cascades are covered. An
 * index counts as its table.
 *
 * <p>The consistency of reads depends on these sets being complete. They are therefore computed
 * independently of the analysis of key ranges, whose results are only hints.
 *
 * @param reads null if the result may depend on more than the rows of user tables
 * @param writes null if the statement may change more than rows, or tables that its bytecode does
 *     not name
 */
public record TableUse(Set<String> reads, Set<String> writes) {
  /** The value for a statement that may read and change anything. */
  public static final TableUse UNKNOWN = new TableUse(null, null);

  /** The maximum length of a statement that is analysed. */
  public static final int CHARACTERS_MAX = 16 << 10;

  /**
   * Returns the tables that a statement reads and writes. Queries and DML are compiled to find out.
   * CREATE INDEX and savepoint statements are known to change no rows. Any other statement yields
   * {@code UNKNOWN}.
   *
   * @throws SQLException if the statement does not compile, or the database fails
   */
  public static TableUse of(String sql, Connection connection) throws SQLException {
    return of(sql, connection, new RecentPrograms(connection));
  }

  /** Like {@link #of(String, Connection)}, but reuses the bytecode of a recent compilation. */
  public static TableUse of(String sql, Connection connection, RecentPrograms programs)
      throws SQLException {
    if (RoutineProgram.isProgram(sql)) {
      TableUse all = new TableUse(Set.of(), Set.of());
      for (String text : RoutineProgram.textsIn(sql)) {
        TableUse part = of(text, connection, programs);
        all = new TableUse(union(all.reads, part.reads), union(all.writes, part.writes));
      }
      return all;
    }
    StatementShape shape = StatementShape.of(sql);
    return switch (shape.kind()) {
      case QUERY, DML -> of(programs.of(sql), connection);
      case DDL -> ofDefinition(shape, connection);
      case SAVEPOINT_CONTROL -> new TableUse(null, Set.of());
      case PRAGMA_READ, PRAGMA_WRITE, TRANSACTION_CONTROL, MAINTENANCE, EXPLAIN, ACCESS -> UNKNOWN;
    };
  }

  private static Set<String> union(Set<String> some, Set<String> others) {
    return some == null || others == null
        ? null
        : Stream.concat(some.stream(), others.stream()).collect(Collectors.toUnmodifiableSet());
  }

  private static TableUse ofDefinition(StatementShape shape, Connection connection)
      throws SQLException {
    boolean unique = shape.word(1).equals("UNIQUE");
    return shape.word(0).equals("CREATE") && shape.word(unique ? 2 : 1).equals("INDEX")
        ? new TableUse(null, allFeeds(connection))
        : UNKNOWN;
  }

  private static TableUse of(Program program, Connection connection) throws SQLException {
    Set<String> reads = tables(program.roots(), connection);
    Set<String> writes = tables(program.writtenRoots(), connection);
    boolean hiddenReads =
        !program.virtualTables().isEmpty()
            || reads.stream()
                .anyMatch(table -> table.startsWith("sqlite_") && !Feed.isStorage(table));
    boolean hiddenWrites =
        program.writesVirtualTable()
            || program.calls(NextValueFunction.NAME)
            || writes.stream().anyMatch(table -> table.startsWith(InternalTables.PREFIX));
    return new TableUse(
        hiddenReads ? null : reads, hiddenWrites ? null : withFeeds(writes, connection));
  }

  /**
   * Returns the written tables plus the tables that store their change feeds. The bytecode does not
   * show the writes to feeds, because the triggers that fill feeds exist only on the writer
   * connection.
   */
  private static Set<String> withFeeds(Set<String> written, Connection connection)
      throws SQLException {
    if (written.isEmpty()) {
      return written;
    }
    Set<String> tables = new HashSet<>(written);
    for (Feed feed : Feeds.read(connection)) {
      if (written.stream().anyMatch(feed::covers)) {
        tables.add(feed.storage());
      }
    }
    return Set.copyOf(tables);
  }

  /**
   * Returns the names of the tables that store change feeds. CREATE INDEX may write to them, to
   * record the schema change.
   */
  private static Set<String> allFeeds(Connection connection) throws SQLException {
    return Feeds.read(connection).stream()
        .map(Feed::storage)
        .collect(Collectors.toUnmodifiableSet());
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
