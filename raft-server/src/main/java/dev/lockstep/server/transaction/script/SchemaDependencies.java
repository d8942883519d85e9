package dev.lockstep.server.transaction.script;

import dev.lockstep.protocol.SqlModes;
import dev.lockstep.server.apply.WriterAccess;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.SchemaStamp;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.transaction.state.SchemaChange;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * All that an open transaction assumes about the committed schema, and what follows if DDL breaks
 * it:
 *
 * <ul>
 *   <li>Its results were validated under one schema. Under other definitions, all steps must run
 *       again ({@link #isOutdated}), and {@code RangeRenewal} corrects their key ranges.
 *   <li>Its statements were found deterministic under one version. Under another, they are checked
 *       again ({@link #guard}).
 *   <li>Its steps were translated for one version. Under another, they are translated again before
 *       they run ({@link QuerySource}).
 *   <li>Its commit was validated under one schema. Under another, replicas return the commit
 *       ({@link #triggerDigest}).
 * </ul>
 *
 * Confined to the thread that runs the transaction.
 */
public final class SchemaDependencies {
  private final WriterAccess writer;

  /** The schema under which the steps were last validated. */
  private SchemaStamp validated;

  /** The oldest schema version under which a statement may have been analysed. */
  private int analysedVersion;

  private boolean hasSteps;

  /** The schema version under which the first step has run. */
  private int firstVersion;

  /** The source of the request in progress; null for a write without a guard. */
  private QuerySource source;

  /** The translation that the statements of that request were made from. */
  private Translation translation;

  /** Whether the last step that this request has translated again has changed its meaning. */
  private boolean hasLastTranslationDiffered;

  /** Whether DDL has broken the transaction's row locks, so that all its steps are certified. */
  private boolean hasBrokenLocks;

  public SchemaDependencies(WriterAccess writer, int analysedVersion) {
    this.writer = writer;
    this.validated = writer.schema();
    this.analysedVersion = analysedVersion;
  }

  /** Notes the schema version of statements that were analysed before the transaction began. */
  public void analysedUnder(int schemaVersion) {
    analysedVersion = schemaVersion;
  }

  /** Whether the committed schema has changed since the steps were last validated. */
  public boolean isOutdated() {
    return !validated.equals(writer.schema());
  }

  /** Whether DDL or new statistics may give a step another query plan than it has run with. */
  public boolean mayHaveOtherPlans() {
    return hasSteps && firstVersion != writer.schema().version();
  }

  public void noteValidated() {
    validated = writer.schema();
    hasLastTranslationDiffered = false;
  }

  /** Returns the digest for the commit's entry: of all definitions, if the format allows that. */
  public int triggerDigest() {
    return validated.wholeDigest() != 0 ? validated.wholeDigest() : validated.triggerDigest();
  }

  /** Makes a script on the writer check its statements again, if their analysis may be outdated. */
  public void guard(ScriptContext script) {
    if (analysedVersion != writer.schema().version()) {
      script.recheckStatements(new SchemaRecheck());
    }
  }

  /** Whether the database has switched its SQL mode since the steps were last validated. */
  public boolean hasModeChanged() {
    return validated.isStandard() != writer.schema().isStandard();
  }

  /** Notes whether a request that was just translated again means something else than before. */
  void noteTranslation(boolean differs) {
    hasLastTranslationDiffered = differs;
  }

  public void noteBrokenLocks() {
    hasBrokenLocks = true;
  }

  /** Returns the part of DDL in the conflict that has just ended the transaction. */
  public SchemaChange partInConflict() {
    if (hasLastTranslationDiffered || hasModeChanged()) {
      return SchemaChange.CAUSE;
    }
    int digest = writer.schema().wholeDigest();
    return hasBrokenLocks || (isOutdated() && (digest == 0 || digest != validated.wholeDigest()))
        ? SchemaChange.POSSIBLE_CAUSE
        : SchemaChange.NONE;
  }

  public void plan(QuerySource planned) {
    source = planned;
    translation = planned.latest();
  }

  public void beginPlan() {
    if (!hasSteps) {
      // DDL that came while the first step waited for a lock has outdated nothing.
      validated = writer.schema();
    }
    hasLastTranslationDiffered = false;
    forgetPlanned();
  }

  public void forgetPlanned() {
    source = null;
    translation = null;
  }

  /** Makes the planned write invalid under a schema that has no key with this digest. */
  public void dependOnKey(int keyDigest) {
    if (source != null) {
      source =
          source.copy(translator ->
              analyzer ->
                  hasKey(keyDigest)
                      ? translator.translate(analyzer)
                      : Translation.refused(SqlModes.SCHEMA_CHANGED));
    }
  }

  /** Asks the write connection, which is the only one on which a write is translated again. */
  private boolean hasKey(int keyDigest) throws SQLException {
    return writer.connection().tableDigests().contains(keyDigest);
  }

  /** Gives a step the source of the planned request. A request can become several steps. */
  void record(ExecutedStep step) {
    firstVersion = hasSteps ? firstVersion : validated.version();
    hasSteps = true;
    step.source = source == null ? null : source.copy(UnaryOperator.identity());
  }

  /** Whether the planned request means the same under the schema that a connection sees. */
  public boolean plannedHoldsOn(Connection connection, int schemaVersion) throws SQLException {
    return source == null || translation.meansSameAs(plannedOn(connection, schemaVersion));
  }

  /** Whether the schema that was asked about last refuses the planned request. */
  public boolean isPlannedRefused() {
    return source != null && source.latest().calls().isEmpty();
  }

  /**
   * Returns the planned step, translated for the schema that a connection sees; or null if its
   * columns or its kind would differ there. A write that means something else there stays as it is:
   * its guard refuses it, and the driver sends it again.
   */
  public NewStep translated(NewStep step, Connection connection, int schemaVersion)
      throws SQLException {
    if (source == null) {
      return step;
    }
    Translation there = plannedOn(connection, schemaVersion);
    if (there.equals(translation)) {
      return step;
    }
    List<StatementCommand> statements = translation.replaceBy(there, step.statements());
    if (statements == null) {
      return translation.writes() ? step : null;
    }
    return step.with(statements, translation.meansSameAs(there));
  }

  private Translation plannedOn(Connection connection, int schemaVersion) throws SQLException {
    source.adopt(source.translate(connection, schemaVersion), schemaVersion);
    return source.latest();
  }
}
