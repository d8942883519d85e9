package dev.lockstep.server.transaction;

import dev.lockstep.server.apply.WriterAccess;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.SchemaStamp;
import dev.lockstep.server.execute.ScriptContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * All that an open transaction assumes about the committed schema, and what follows if DDL breaks
 * it:
 *
 * <ul>
 *   <li>Its key ranges hold for one version. Under another, all steps are replayed ({@link
 *       #isOutdated}).
 *   <li>Its statements were found deterministic under one version. Under another, they are checked
 *       again ({@link #guard}).
 *   <li>Its queries were translated for one version. Under another, they are translated again
 *       before they run ({@link QuerySource}).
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

  /** The source of the request in progress; null if that request writes. */
  private QuerySource source;

  /** The translation that the statements of that request were made from. */
  private Translation translation;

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

  /** Whether the database has switched its SQL mode since the steps were last validated. */
  boolean hasModeChanged() {
    return validated.isStandard() != writer.schema().isStandard();
  }

  void plan(QuerySource planned) {
    source = planned;
    translation = planned.latest();
  }

  void forgetPlanned() {
    source = null;
    translation = null;
  }

  /** Hands the source of the planned request over to the step that the request has become. */
  void record(ExecutedStep step) {
    step.source = source;
    forgetPlanned();
  }

  /** Whether the planned request means the same under the schema that a connection sees. */
  boolean plannedHoldsOn(Connection connection, int schemaVersion) throws SQLException {
    return source == null || translation.meansSameAs(plannedOn(connection, schemaVersion));
  }

  /** Whether the schema that was asked about last refuses the planned request. */
  boolean isPlannedRefused() {
    return source != null && source.latest().calls().isEmpty();
  }

  /**
   * Returns the planned step, translated for the schema that a connection sees; or null if its
   * columns or its kind would differ there.
   */
  NewStep translated(NewStep step, Connection connection, int schemaVersion) throws SQLException {
    if (source == null) {
      return step;
    }
    Translation there = plannedOn(connection, schemaVersion);
    if (there.equals(translation)) {
      return step;
    }
    List<StatementCommand> statements = translation.replaceBy(there, step.statements());
    return statements == null ? null : step.with(statements, translation.meansSameAs(there));
  }

  private Translation plannedOn(Connection connection, int schemaVersion) throws SQLException {
    source.adopt(source.translate(connection, schemaVersion), schemaVersion);
    return source.latest();
  }
}
