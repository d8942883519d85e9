package dev.lockstep.server.transaction;

import dev.lockstep.server.apply.WriterAccess;
import dev.lockstep.server.execute.SchemaStamp;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.sql.runtime.stored.SqlMode;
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
 * All that an open transaction assumes about the committed schema, and what follows if DDL breaks
 * it:
 *
 * <ul>
 *   <li>Its key ranges hold for one version. Under another, all steps are replayed ({@link
 *       #isOutdated}).
 *   <li>Its statements were found deterministic under one version. Under another, they are checked
 *       again ({@link #guard}).
 *   <li>Its queries were translated for an SQL mode and for column types. With others it gets 40001
 *       ({@link #fitWriter}, {@link #allFit}).
 *   <li>Its read-only calls contain routines, and are treated likewise after any change of the
 *       schema.
 *   <li>Its steps ran with certain triggers and views. With others, replicas return the commit
 *       ({@link #triggerDigest}).
 * </ul>
 *
 * A translated write carries its own digest, which replicas check. Confined to the thread that runs
 * the transaction.
 */
final class SchemaDependencies {
  private final WriterAccess writer;

  /** The schema under which the steps were last validated. */
  private SchemaStamp validated;

  /** The oldest schema version under which a statement may have been analysed. */
  private int analysedVersion;

  /** The analyses of the request in progress. */
  private final List<Analysis> planned = new ArrayList<>(1);

  /** What the recorded steps assume. */
  private final Set<AssumedType> recorded = new HashSet<>(0);

  /** The digests of the schemas for which the recorded read-only calls were translated. */
  private final Set<Integer> callDigests = new HashSet<>(0);

  /** A schema version under which the {@link #recorded} assumptions hold. */
  private int version = Analysis.NO_VERSION;

  SchemaDependencies(WriterAccess writer, int analysedVersion) {
    this.writer = writer;
    this.validated = writer.schema();
    this.analysedVersion = analysedVersion;
  }

  /** Notes the schema version of statements that were analysed before the transaction began. */
  void analysedUnder(int schemaVersion) {
    analysedVersion = schemaVersion;
  }

  /** Whether the committed schema has changed since the steps were last validated. */
  boolean isOutdated() {
    return !validated.equals(writer.schema());
  }

  void noteValidated() {
    validated = writer.schema();
  }

  int triggerDigest() {
    return validated.triggerDigest();
  }

  /** Makes a script on the writer check its statements again, if their analysis may be outdated. */
  void guard(ScriptContext script) {
    if (analysedVersion != writer.schema().version()) {
      script.recheckStatements(new SchemaRecheck());
    }
  }

  /** Whether all translations are right on the writer, whose lock the caller holds. */
  boolean fitWriter() throws SQLException {
    return validated.isStandard() == writer.schema().isStandard()
        && allFit(writer.connection().writer().connection(), writer.schema().version());
  }

  void plan(Analysis analysis) {
    if (analysis.schemaDigest() == 0 || isReadOnlyCall(analysis)) {
      planned.add(analysis);
    }
  }

  private static boolean isReadOnlyCall(Analysis analysis) {
    return !analysis.writes()
        && analysis.statements().stream().anyMatch(each -> each.program() != null);
  }

  void forgetPlanned() {
    planned.clear();
  }

  /** Keeps the assumptions of the planned request, which has become a step. */
  void record() {
    for (Analysis analysis : planned) {
      addAssumptions(analysis, recorded);
      if (analysis.schemaDigest() != 0) {
        callDigests.add(analysis.schemaDigest());
      }
    }
    forgetPlanned();
  }

  private static void addAssumptions(Analysis analysis, Set<AssumedType> to) {
    for (AnalyzedStatement statement : analysis.statements()) {
      to.addAll(statement.mode().assumed());
    }
  }

  /** Whether the recorded steps are right for the schema that a connection sees. */
  boolean recordedFit(Connection connection, int schemaVersion) throws SQLException {
    if (version != schemaVersion
        && !(TypeAssumptions.hold(recorded, connection) && callsFit(connection))) {
      return false;
    }
    version = schemaVersion;
    return true;
  }

  private boolean callsFit(Connection connection) throws SQLException {
    return callDigests.isEmpty() || callDigests.equals(Set.of(SqlMode.schemaDigest(connection)));
  }

  /** Like {@link #recordedFit}, for the planned request too. */
  boolean allFit(Connection connection, int schemaVersion) throws SQLException {
    Set<AssumedType> unchecked = new HashSet<>(0);
    for (Analysis analysis : planned) {
      if (analysis.schemaVersion() != schemaVersion) {
        addAssumptions(analysis, unchecked);
        if (analysis.schemaDigest() != 0
            && analysis.schemaDigest() != SqlMode.schemaDigest(connection)) {
          return false;
        }
      }
    }
    unchecked.removeAll(recorded);
    return recordedFit(connection, schemaVersion)
        && (unchecked.isEmpty() || TypeAssumptions.hold(unchecked, connection));
  }
}
