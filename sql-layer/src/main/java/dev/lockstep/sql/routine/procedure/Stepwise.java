package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.WritingWith;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.Words;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Tells which routines no program can run, so that the leader runs them as the steps of a
 * transaction. Their statements must be translated one by one, or do what only a client may do.
 */
public final class Stepwise {
  /** Begins the error with which an analysis asks for steps. */
  public static final String NEEDED =
      "this request runs as the steps of a transaction, and needs a connection that may write";

  /** The error of a program that reaches such a statement. */
  public static final String OUT_OF_PLACE =
      "a routine with DDL, EXECUTE, SET, LOCK, a cursor or a WITH that writes cannot run here; call"
          + " it by CALL or SELECT f() alone, on a connection that may write";

  public static final String SET_CONFIG = "set_config";

  private static final Set<String> QUERIES_AND_CHANGES =
      Set.of("SELECT", "WITH", "VALUES", "TABLE", "(", "INSERT", "UPDATE", "DELETE", "MERGE");

  private Stepwise() {}

  /** Returns the error with which an analysis ends, because the rest depends on a call's steps. */
  public static StatementException needed() {
    // A driver that has tried a query as read-only answers this state by sending it as a write.
    return Refusal.of(SqlState.READ_ONLY_TRANSACTION, NEEDED);
  }

  public static boolean isQueryOrChange(String keyword) {
    return QUERIES_AND_CHANGES.contains(keyword);
  }

  /** Whether a statement itself needs steps, whatever is inside it and whatever it calls. */
  public static boolean isNeededBy(PlStatement statement) {
    if (statement instanceof PlStatement.Sql sql) {
      return !sql.keyword().equals("CALL") && isNeededBy(sql.sql());
    } else if (statement instanceof PlStatement.ForQuery loop) {
      return isNeededBy(loop.query());
    } else if (statement instanceof PlStatement.ReturnQuery query) {
      return isNeededBy(query.query());
    } else if (statement instanceof PlStatement.Perform perform) {
      return setsConfig(perform.query());
    } else if (statement instanceof PlStatement.Assign assign) {
      return setsConfig(assign.value());
    }
    return statement instanceof PlStatement.Block block
        && block.declarations().stream().anyMatch(PlStatement.Declaration::isCursor);
  }

  private static boolean isNeededBy(String sql) {
    return !isQueryOrChange(SqlNames.upper(Words.of(sql).text(0, 1)))
        || WritingWith.isMeantBy(StatementShape.of(sql))
        || setsConfig(sql);
  }

  private static boolean setsConfig(String sql) {
    Words words = Words.of(sql);
    return IntStream.range(0, words.size()).anyMatch(i -> isSetConfig(words, i));
  }

  private static boolean isSetConfig(Words words, int index) {
    return words.are(index, "SET_CONFIG") && words.isSymbol(index + 1, '(');
  }

  /** Whether a routine needs steps, or names one that does. */
  public static boolean isNeededBy(Routine routine, Namespace caller) {
    return isNeededBy(routine, caller, false, new HashSet<>());
  }

  /**
   * Whether a request that runs as steps interprets this routine. It also does so for {@code
   * setval()} and a sequence's {@code last_value}, which are no steps of a transaction.
   */
  public static boolean isInterpreted(Routine routine, Namespace caller) {
    return isNeededBy(routine, caller, true, new HashSet<>());
  }

  private static boolean isNeededBy(
      Routine routine, Namespace caller, boolean forSequences, Set<String> visited) {
    Namespace inside = caller.inside(routine);
    if (!visited.add(routine.sql() + inside.path())) {
      return false;
    }
    Set<String> called = calledIn(routine.source(), inside, forSequences, visited);
    return !called.isEmpty()
        || routine.body().flattened().stream().anyMatch(Stepwise::isNeededBy)
        || (forSequences && usesSequenceState(routine.source()));
  }

  private static boolean usesSequenceState(String source) {
    Words words = new Words(source, ClientTokens.of(source));
    return IntStream.range(0, words.size())
        .anyMatch(i -> words.are(i, words.isSymbol(i + 1, '(') ? "SETVAL" : "LAST_VALUE"));
  }

  /** Whether a text calls a routine that needs steps. */
  public static boolean isCalledIn(String sql, Namespace namespace) {
    return hasRoutine(calledIn(sql, namespace, false, null));
  }

  /** Whether a text calls a routine that {@link #isInterpreted}. */
  public static boolean isInterpretedIn(String sql, Namespace namespace) {
    return hasRoutine(interpretedIn(sql, namespace));
  }

  private static boolean hasRoutine(Set<String> called) {
    return called.stream().anyMatch(name -> !name.equals(SET_CONFIG));
  }

  /** Returns the stored names, in lower case, of the calls in a text that are interpreted. */
  public static Set<String> interpretedIn(String sql, Namespace namespace) {
    return calledIn(sql, namespace, true, null);
  }

  private static Set<String> calledIn(
      String sql, Namespace namespace, boolean forSequences, Set<String> visited) {
    Words words = new Words(sql, ClientTokens.of(sql));
    Set<String> names = new HashSet<>();
    for (int i = 0; i < words.size(); i++) {
      if (isSetConfig(words, i)) {
        names.add(SET_CONFIG);
      } else if (words.isSymbol(i + 1, '(')) {
        for (Routine callee : namespace.routinesAt(words, i)) {
          if (isNeededBy(
              callee, namespace, forSequences, visited == null ? new HashSet<>() : visited)) {
            names.add(SqlNames.lower(namespace.findAt(Namespace.Space.ROUTINE, words, i)));
          }
        }
      }
    }
    return names;
  }
}
