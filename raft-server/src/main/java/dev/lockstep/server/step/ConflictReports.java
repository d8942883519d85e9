package dev.lockstep.server.step;

import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.query.StatementStatistics;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.state.Conflict;
import dev.lockstep.server.transaction.state.SchemaChange;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.sql.syntax.text.QualifiedName;
import java.util.List;

/**
 * Tells the client and the statistics which statement has conflicted. Only answers are changed: the
 * result that replicas store and compare names no statement.
 */
final class ConflictReports {
  private static final int TEXT_CHARACTERS_MAX = 500;
  private static final int TABLES_MAX = 8;

  private ConflictReports() {}

  /** Returns the answer to a request whose transaction is lost. */
  static Failure of(
      Request request, TransactionLostException lost, ActiveTransaction active, Topology topology) {
    return explain(
        request,
        Failures.of(lost, topology),
        lost.conflict(),
        active.schema().partInConflict(),
        active.couldBeReadCommitted());
  }

  /** Returns the answer to a resumption whose step has given another result. */
  static Failure ofResumption(Request request, String sql, List<String> tables) {
    return explain(
        request,
        Failures.transactionLost(
            "could not serialize access: the transaction had to be resumed, and what it has read"
                + " has changed"),
        new Conflict(sql, tables, Conflict.Remedy.RETRY),
        SchemaChange.NONE,
        false);
  }

  /**
   * Adds the conflict to a serialization failure.
   *
   * @param conflict null if no statement is to blame
   */
  static Failure explain(
      Request request,
      Failure failure,
      Conflict conflict,
      SchemaChange ddl,
      boolean couldBeReadCommitted) {
    if (conflict == null || conflict.sql() == null) {
      return failure;
    }
    request.contention().noteConflict(conflict.sql());
    return new Failure(
        failure.kind(),
        failure.sqlState(),
        failure.vendorCode(),
        failure.message()
            + (ddl == SchemaChange.CAUSE ? "" : adviceOf(conflict.remedy(), couldBeReadCommitted))
            + causeOf(ddl)
            + "\n  Statement: "
            + QualifiedName.inMessage(textOf(conflict.sql()))
            + tablesOf(conflict.tables()),
        failure.statement(),
        failure.row(),
        failure.topology());
  }

  private static String adviceOf(Conflict.Remedy remedy, boolean couldBeReadCommitted) {
    if (remedy == Conflict.Remedy.RETRY) {
      return "";
    }
    return remedy == Conflict.Remedy.READ_COMMITTED && couldBeReadCommitted
        ? ", lock the query's rows with FOR UPDATE, or connect with isolation=readCommitted if"
            + " they may change"
        : ", or lock the query's rows with FOR UPDATE";
  }

  private static String causeOf(SchemaChange ddl) {
    return switch (ddl) {
      case NONE -> "";
      case POSSIBLE_CAUSE -> "\n  Possible cause: another client's DDL has changed the schema";
      case CAUSE -> "\n  Cause: another client's DDL has changed an object that the statement uses";
    };
  }

  private static String textOf(String sql) {
    String text = StatementStatistics.withoutLiterals(sql);
    return text.length() <= TEXT_CHARACTERS_MAX
        ? text
        : text.substring(0, TEXT_CHARACTERS_MAX) + "…";
  }

  private static String tablesOf(List<String> tables) {
    if (tables.isEmpty()) {
      return "";
    }
    return (tables.size() == 1 ? "\n  Table: " : "\n  Tables: ")
        + String.join(", ", tables.subList(0, Math.min(tables.size(), TABLES_MAX)))
        + (tables.size() > TABLES_MAX ? ", …" : "");
  }
}
