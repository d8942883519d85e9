package dev.lockstep.server.transaction;

import dev.lockstep.sql.statement.Analysis;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.statement.AssumedType;
import dev.lockstep.sql.translate.rewrite.TypeAssumptions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The column types for which the standard mode has translated a transaction's queries. A
 * translation computes wrong values once a type has changed, so the types are checked before it
 * runs under another schema. Writes need no such check, because they carry a digest of the schema.
 * Confined to the thread that runs the transaction.
 */
final class Translations {
  /** The analyses of the request in progress. */
  private final List<Analysis> planned = new ArrayList<>(1);

  /** What the recorded steps assume. */
  private final Set<AssumedType> recorded = new HashSet<>(0);

  /** A schema version under which the {@link #recorded} assumptions hold. */
  private int version = Analysis.NO_VERSION;

  void plan(Analysis analysis) {
    if (analysis.schemaDigest() == 0) {
      planned.add(analysis);
    }
  }

  void forgetPlanned() {
    planned.clear();
  }

  /** Keeps the assumptions of the planned request, which has become a step. */
  void record() {
    planned.forEach(analysis -> addAssumptions(analysis, recorded));
    forgetPlanned();
  }

  private static void addAssumptions(Analysis analysis, Set<AssumedType> to) {
    for (AnalyzedStatement statement : analysis.statements()) {
      to.addAll(statement.mode().assumed());
    }
  }

  /** Whether the recorded steps are right for the schema that a connection sees. */
  boolean recordedFit(Connection connection, int schemaVersion) throws SQLException {
    if (version != schemaVersion && !TypeAssumptions.hold(recorded, connection)) {
      return false;
    }
    version = schemaVersion;
    return true;
  }

  /** Like {@link #recordedFit}, for the planned request too. */
  boolean allFit(Connection connection, int schemaVersion) throws SQLException {
    Set<AssumedType> unchecked = new HashSet<>(0);
    for (Analysis analysis : planned) {
      if (analysis.schemaVersion() != schemaVersion) {
        addAssumptions(analysis, unchecked);
      }
    }
    unchecked.removeAll(recorded);
    return recordedFit(connection, schemaVersion)
        && (unchecked.isEmpty() || TypeAssumptions.hold(unchecked, connection));
  }
}
