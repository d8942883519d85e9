package dev.lockstep.sql.feed;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.program.Program;
import dev.lockstep.sql.program.TableUse;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlTokens;
import dev.lockstep.sql.text.StatementKind;
import dev.lockstep.sql.text.StatementShape;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides how a statement that may resolve conflicts by REPLACE runs. SQLite fires delete triggers
 * for replaced rows only with {@code recursive_triggers}, which would also change what the user's
 * triggers do. Valid for one schema and one setting of foreign keys.
 */
final class ReplaceRule {
  private static final int KNOWN_TEXTS_MAX = 512;
  private static final String REPLACE = "replace";

  /** Precedes the name of a trigger in the first instruction of its bytecode. */
  private static final String TRIGGER = "-- TRIGGER ";

  private enum Verdict {
    PLAIN,
    RECURSIVE,
    REFUSED
  }

  /** The number of calls of triggers and foreign key actions, and the names of the triggers. */
  private record TriggerCalls(int count, List<String> names) {}

  private final Connection connection;
  private final boolean schemaReplaces;
  private final Map<String, Verdict> known = new HashMap<>();

  ReplaceRule(Connection connection) throws SQLException {
    this.connection = connection;
    String sql = "SELECT sql FROM main.sqlite_schema WHERE type <> 'view' AND sql LIKE '%replace%'";
    this.schemaReplaces = Feeds.texts(connection, sql).stream().anyMatch(ReplaceRule::hasKeyword);
  }

  /**
   * Whether the statement must be compiled and run with recursive triggers.
   *
   * @throws StatementException if it must, but also runs a trigger of the user
   */
  boolean needsRecursion(String sql) throws SQLException, StatementException {
    if (!schemaReplaces && !SqlNames.lower(sql).contains(REPLACE)) {
      return false;
    }
    Verdict verdict = known.get(sql);
    if (verdict == null) {
      verdict = judge(sql);
      if (known.size() == KNOWN_TEXTS_MAX) {
        known.clear();
      }
      if (sql.length() <= TableUse.CHARACTERS_MAX) {
        known.put(sql, verdict);
      }
    }
    if (verdict == Verdict.REFUSED) {
      throw Refusal.unsupported(
          "a feed cannot capture the rows that REPLACE deletes in a statement that also runs"
              + " triggers; use INSERT … ON CONFLICT DO UPDATE");
    }
    return verdict == Verdict.RECURSIVE;
  }

  /**
   * Sets {@code recursive_triggers}. Compiling the PRAGMA sets the flag; running it would also
   * invalidate all compiled statements.
   */
  static void setRecursion(Connection connection, boolean on) throws SQLException {
    connection.prepareStatement("PRAGMA recursive_triggers = " + on).close();
  }

  private static boolean hasKeyword(String sql) {
    return SqlTokens.of(sql).stream().anyMatch(token -> token.isWord(sql, REPLACE));
  }

  private Verdict judge(String sql) throws SQLException {
    StatementShape shape = StatementShape.of(sql);
    // DROP TABLE deletes rows, and so can run triggers through foreign key actions.
    boolean changesRows = shape.kind() == StatementKind.DML || shape.word(0).equals("DROP");
    TriggerCalls plain = changesRows && (schemaReplaces || hasKeyword(sql)) ? explain(sql) : null;
    if (plain == null || plain.names().stream().noneMatch(ReplaceRule::captures)) {
      return Verdict.PLAIN;
    }
    TriggerCalls recursive;
    try {
      setRecursion(connection, true);
      recursive = explain(sql);
    } finally {
      setRecursion(connection, false);
    }
    if (recursive == null) {
      return Verdict.REFUSED;
    }
    if (recursive.count() == plain.count()
        || recursive.names().stream()
            .noneMatch(name -> name.startsWith(CaptureTriggers.DELETE_PREFIX))) {
      return Verdict.PLAIN;
    }
    return recursive.names().stream().allMatch(ReplaceRule::captures)
        ? Verdict.RECURSIVE
        : Verdict.REFUSED;
  }

  private static boolean captures(String trigger) {
    return trigger.startsWith(CaptureTriggers.PREFIX);
  }

  /** Returns null if the statement does not compile. */
  private TriggerCalls explain(String sql) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(Program.EXPLAIN + sql);
        ResultSet row = statement.executeQuery()) {
      int count = 0;
      List<String> names = new ArrayList<>();
      while (row.next()) {
        String opcode = row.getString(2);
        String comment = opcode.equals("Init") ? row.getString(6) : null;
        if (opcode.equals("Program")) {
          count++;
        } else if (comment != null && comment.startsWith(TRIGGER)) {
          names.add(comment.substring(TRIGGER.length()));
        }
      }
      return new TriggerCalls(count, names);
    } catch (SQLException e) {
      if (SqlErrors.classify(e).isStatementError()) {
        return null;
      }
      throw e;
    }
  }
}
