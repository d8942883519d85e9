package dev.lockstep.web.hrana;

import dev.lockstep.sql.pipeline.statement.WaitClause;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementSplitter;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.MemoryLease;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * An SQL statement with the properties that the web server needs before executing it, found by
 * scanning its tokens. The scan keeps neither tokens nor a syntax tree, which can be many times as
 * large as the text that the request's {@link MemoryLease} has paid for.
 *
 * @param verb the statement type; for a WITH statement, the type of the main statement
 * @param target the unquoted table or view name of an INSERT; otherwise empty
 */
record StatementText(String sql, Verb verb, String target, Set<Trait> traits) {
  /**
   * The heap overhead per statement when splitting a script, excluding the statement's characters.
   */
  private static final int STATEMENT_BYTES = 80;

  enum Verb {
    BEGIN,
    COMMIT,
    ROLLBACK,
    ROLLBACK_TO,
    SELECT,
    INSERT,
    UPDATE_OR_DELETE,
    CREATE,
    DROP_TABLE,
    ALTER_USER,
    ALTER_DATABASE,
    PRAGMA,
    EXPLAIN,
    OTHER
  }

  enum Trait {
    /** libSQL's {@code BEGIN TRANSACTION READONLY}. */
    READ_ONLY,
    /** SQLite's {@code BEGIN IMMEDIATE} or {@code EXCLUSIVE}, which libSQL calls the mode write. */
    IMMEDIATE,
    /**
     * The statement has the form {@code INSERT … VALUES}. Unlike {@code INSERT … SELECT}, it cannot
     * generate more primary keys than the SQL lists rows.
     */
    VALUES,
    /** The statement is an INSERT that updates the existing row if there is a conflict. */
    UPSERT,
    /** A query with the clause {@code WAIT n SECONDS}, in any unit. */
    WAIT,
    /** The statement reads columns' declarations, as {@code PRAGMA table_info} does. */
    TABLE_INFO,
    FOREIGN_KEYS,
    /** An ALTER DATABASE that sets {@code sql_mode}. */
    SQL_MODE,
    NAMED_LOCK,
    /** The statement changes a setting, or takes an advisory lock that outlasts a transaction. */
    SESSION,
    LAST_INSERT_ROWID,
    CHANGES,
    TOTAL_CHANGES
  }

  static StatementText of(String sql) {
    Scanner scanner = new Scanner(sql);
    ClientTokens tokens = new ClientTokens(sql);
    SqlToken beforePrevious = null;
    SqlToken previous = null;
    for (SqlToken token = tokens.next(); token != null; token = tokens.next()) {
      scanner.take(token);
      if (beforePrevious != null && WaitClause.beginsWith(sql, beforePrevious, previous, token)) {
        scanner.traits.add(Trait.WAIT);
      }
      beforePrevious = previous;
      previous = token;
    }
    return new StatementText(
        sql, scanner.verb == null ? Verb.OTHER : scanner.verb, scanner.target, scanner.traits);
  }

  /** Splits a script into statements, after reserving memory for them from the lease. */
  static List<String> split(String script, MemoryLease memory) throws HttpException {
    for (int i = script.indexOf(';'); i >= 0; i = script.indexOf(';', i + 1)) {
      memory.take(STATEMENT_BYTES);
    }
    return StatementSplitter.split(script);
  }

  boolean has(Trait trait) {
    return traits.contains(trait);
  }

  boolean controlsTransaction() {
    return verb == Verb.BEGIN || verb == Verb.COMMIT || verb == Verb.ROLLBACK;
  }

  boolean changesRows() {
    return verb == Verb.INSERT || verb == Verb.UPDATE_OR_DELETE;
  }

  /**
   * Whether this statement may leave session state on the connection: an open transaction, a
   * setting or a lock.
   */
  boolean mayLeaveState(boolean isStandardMode) {
    return verb == Verb.BEGIN
        || has(Trait.FOREIGN_KEYS)
        || has(Trait.NAMED_LOCK)
        || changesSession(isStandardMode);
  }

  /**
   * Whether the stream must keep its connection for a setting or an advisory lock. In SQLite's
   * mode, those end with the request or the transaction.
   */
  boolean changesSession(boolean isStandardMode) {
    return isStandardMode && has(Trait.SESSION);
  }

  private static final class Scanner {
    private final String sql;
    private final Set<Trait> traits = EnumSet.noneOf(Trait.class);
    private Verb verb;
    private String target = "";
    private boolean inTarget;
    private boolean afterWith;
    private int depth;

    /** The last two tokens, in capitals and without quotes. */
    private String previous = "";

    private String beforePrevious = "";

    Scanner(String sql) {
      this.sql = sql;
    }

    void take(SqlToken token) {
      if (previous.equals("(") && isNoArgument(token)) {
        return;
      }
      if (verb == Verb.INSERT) {
        takeTarget(token);
      }
      boolean matters =
          token.isName() || token.type() == SqlToken.Type.SYMBOL || verb == Verb.PRAGMA;
      String text = matters ? token.unquoted(sql).toUpperCase(Locale.ROOT) : "";
      if (token.isSymbol(sql, '(')) {
        depth++;
        noteCall(effectOfCall(previous));
      } else if (token.isSymbol(sql, ')')) {
        depth--;
        noteCall(previous.equals("(") ? sessionFunction(beforePrevious) : null);
      } else if (verb == Verb.PRAGMA && text.equals("FOREIGN_KEYS")) {
        traits.add(Trait.FOREIGN_KEYS);
      } else if (text.endsWith("TABLE_INFO") || text.endsWith("TABLE_XINFO")) {
        traits.add(Trait.TABLE_INFO);
      } else if (depth == 0 && token.type() == SqlToken.Type.WORD) {
        takeKeyword(text);
      }
      beforePrevious = previous;
      previous = text;
    }

    /**
     * Whether the token is {@code *}, ALL or DISTINCT. These tokens do not count as function
     * arguments: SQLite reads {@code f(*)}, {@code f(ALL)} and {@code f(DISTINCT)} as {@code f()}.
     */
    private boolean isNoArgument(SqlToken token) {
      return token.isSymbol(sql, '*') || token.isWord(sql, "ALL") || token.isWord(sql, "DISTINCT");
    }

    /**
     * Processes the next token while looking for an INSERT's {@code INTO [schema.]name}, and stores
     * the table name in {@code target}.
     */
    private void takeTarget(SqlToken token) {
      if (!inTarget) {
        inTarget = token.isWord(sql, "INTO");
      } else if (target.isEmpty() || previous.equals(".")) {
        target = token.unquoted(sql);
      } else {
        inTarget = token.isSymbol(sql, '.');
      }
    }

    private void takeKeyword(String word) {
      if (verb == null) {
        // The main statement follows the closing parenthesis of the last common table expression.
        if (afterWith ? previous.equals(")") && !word.equals("AS") : !word.equals("WITH")) {
          verb = verbOf(word);
          if (word.equals("SET")) {
            traits.add(Trait.SESSION);
          }
        } else {
          afterWith = true;
        }
      } else if (verb == Verb.OTHER && beforePrevious.isEmpty()) {
        verb = verbOf(previous + " " + word);
      } else if (verb == Verb.ROLLBACK && word.equals("TO")) {
        verb = Verb.ROLLBACK_TO;
      } else if (verb == Verb.BEGIN && word.equals("READONLY")) {
        traits.add(Trait.READ_ONLY);
      } else if (verb == Verb.BEGIN && (word.equals("IMMEDIATE") || word.equals("EXCLUSIVE"))) {
        traits.add(Trait.IMMEDIATE);
      } else if (verb == Verb.ALTER_DATABASE && word.equals("SQL_MODE")) {
        traits.add(Trait.SQL_MODE);
      } else if (verb == Verb.INSERT && word.equals("VALUES")) {
        traits.add(Trait.VALUES);
      } else if (verb == Verb.INSERT && word.equals("UPDATE")) {
        traits.add(Trait.UPSERT);
      }
    }

    /**
     * Records a function call, except in a CREATE or EXPLAIN statement, where the call is not
     * executed now.
     */
    private void noteCall(Trait function) {
      if (function != null && verb != Verb.CREATE && verb != Verb.EXPLAIN) {
        traits.add(function);
      }
    }

    private static Trait effectOfCall(String function) {
      return switch (function) {
        case "LOCKSTEP_LOCK" -> Trait.NAMED_LOCK;
        case "SET_CONFIG",
            "PG_ADVISORY_LOCK",
            "PG_TRY_ADVISORY_LOCK",
            "PG_ADVISORY_LOCK_SHARED",
            "PG_TRY_ADVISORY_LOCK_SHARED" ->
            Trait.SESSION;
        default -> null;
      };
    }

    private static Trait sessionFunction(String name) {
      return switch (name) {
        case "LAST_INSERT_ROWID" -> Trait.LAST_INSERT_ROWID;
        case "CHANGES" -> Trait.CHANGES;
        case "TOTAL_CHANGES" -> Trait.TOTAL_CHANGES;
        default -> null;
      };
    }

    private static Verb verbOf(String word) {
      return switch (word) {
        case "BEGIN", "START" -> Verb.BEGIN;
        case "COMMIT", "END" -> Verb.COMMIT;
        case "ROLLBACK", "ABORT" -> Verb.ROLLBACK;
        case "SELECT", "VALUES" -> Verb.SELECT;
        case "INSERT", "REPLACE" -> Verb.INSERT;
        case "UPDATE", "DELETE", "MERGE" -> Verb.UPDATE_OR_DELETE;
        case "CREATE" -> Verb.CREATE;
        case "DROP TABLE" -> Verb.DROP_TABLE;
        case "ALTER USER", "ALTER ROLE" -> Verb.ALTER_USER;
        case "ALTER DATABASE" -> Verb.ALTER_DATABASE;
        case "PRAGMA" -> Verb.PRAGMA;
        case "EXPLAIN" -> Verb.EXPLAIN;
        default -> Verb.OTHER;
      };
    }
  }
}
