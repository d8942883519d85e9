package dev.lockstep.sql.runtime.feed;

import dev.lockstep.sql.facts.bytecode.Instruction;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlTokens;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides whether a statement needs {@code PRAGMA recursive_triggers} for change feeds to see the
 * rows that REPLACE deletes. SQLite fires delete triggers for such rows only with that setting. It
 * cannot simply stay on, because it also changes how the user's triggers behave. An instance is
 * valid only until the schema or the foreign key setting changes.
 */
final class ReplaceRule {
  private static final int CACHED_CHARACTERS_MAX = 16 << 10;

  private static final int KNOWN_TEXTS_MAX = 512;
  private static final String REPLACE = "replace";

  /**
   * The text that precedes a trigger's name in the output of EXPLAIN, in the first instruction of
   * the trigger's bytecode.
   */
  private static final String TRIGGER = "-- TRIGGER ";

  private enum Verdict {
    PLAIN,
    RECURSIVE,
    REFUSED
  }

  /**
   * The triggers that a compiled statement can fire, according to EXPLAIN.
   *
   * @param count the number of instructions that call a trigger or a foreign key action
   * @param names the names of the triggers
   */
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
   * Returns whether the statement needs recursive triggers, so that feeds capture the rows that
   * REPLACE deletes.
   *
   * @throws StatementException if the statement needs that setting but also fires a user's trigger,
   *     whose behavior the setting could change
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
      if (sql.length() <= CACHED_CHARACTERS_MAX) {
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
   * Turns {@code recursive_triggers} on or off. The PRAGMA is deliberately prepared but not
   * executed: preparing already sets the flag, and executing would also invalidate all prepared
   * statements.
   */
  static void setRecursion(Connection connection, boolean on) throws SQLException {
    connection.prepareStatement("PRAGMA recursive_triggers = " + on).close();
  }

  private static boolean hasKeyword(String sql) {
    return SqlTokens.of(sql).stream().anyMatch(token -> token.isWord(sql, REPLACE));
  }

  private Verdict judge(String sql) throws SQLException {
    StatementShape shape = StatementShape.of(sql);
    // DROP counts as changing rows: DROP TABLE deletes the table's rows, which can cascade through
    // foreign keys and fire the triggers of other tables.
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

  /**
   * Runs EXPLAIN to find the triggers and foreign key actions that a statement can fire. Returns
   * null if the statement does not compile.
   */
  private TriggerCalls explain(String sql) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(Instruction.explaining(sql));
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
