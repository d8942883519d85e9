package dev.lockstep.server.transaction;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.lockstep.server.execute.SchemaStamp;
import dev.lockstep.sql.analysis.StatementAnalyzer;
import dev.lockstep.sql.connection.SqliteReader;
import dev.lockstep.sql.connection.SqliteWriter;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.statement.Analysis;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The queries of a transaction that the standard mode has translated for their columns' types. A
 * translation computes wrong values once a type has changed, so it is checked before it runs under
 * another schema. Writes need no such check, because they carry a digest of the schema. Confined to
 * the thread that runs the transaction.
 */
final class Translations {
  private interface Translator {
    Analysis translate(String text) throws StatementException, SQLException;
  }

  private final StatementAnalyzer analyzer;

  /** The queries of the request in progress, by the client's text. */
  private final Map<String, Analysis> planned = new HashMap<>(0);

  /** The queries of the recorded steps, by the client's text. */
  private volatile Map<String, Analysis> recorded = new HashMap<>(0);

  /** The digest of a schema for which all {@link #recorded} translations are right. */
  private int schemaDigest;

  Translations(StatementAnalyzer analyzer) {
    this.analyzer = analyzer;
  }

  /** Notes an analysis that the request in progress is going to use. */
  void plan(String text, Analysis analysis) {
    if (isTranslatedQuery(analysis)) {
      planned.put(text, analysis);
    }
  }

  private static boolean isTranslatedQuery(Analysis analysis) {
    return analysis.schemaDigest() == 0
        && Iterables.any(
            analysis.statements(), each -> each.mode().isRewritten() && each.systemRead() == null);
  }

  /** Keeps the planned queries, whose request has become a step. */
  void record() {
    recorded.putAll(planned);
    forgetPlanned();
  }

  void forgetPlanned() {
    planned.clear();
  }

  /** Frees the memory of a finished transaction. Thread-safe. */
  void drop() {
    recorded = new HashMap<>(0);
  }

  /** Whether the recorded queries are right for a snapshot. */
  boolean recordedFit(SnapshotReader snapshot) throws SQLException {
    return fit(Map.of(), snapshot);
  }

  /** Whether the recorded and the planned queries are right for a snapshot. */
  boolean allFit(SnapshotReader snapshot) throws SQLException {
    return fit(planned, snapshot);
  }

  /** Whether the recorded and the planned queries are right for the committed schema. */
  boolean allFit(SqliteWriter writer, SchemaStamp committed) throws SQLException {
    return fit(
        planned,
        committed.version(),
        committed.standardDigest(),
        text -> analyzer.analyzeWith(writer, text));
  }

  private boolean fit(Map<String, Analysis> further, SnapshotReader snapshot) throws SQLException {
    SqliteReader reader = snapshot.connection();
    return (recorded.isEmpty() && further.isEmpty())
        || fit(
            further,
            reader.begin(),
            snapshot.schemaDigest(),
            text -> analyzer.analyzeIn(reader, text));
  }

  private boolean fit(Map<String, Analysis> further, int version, int digest, Translator there)
      throws SQLException {
    if (digest != schemaDigest && !translateAlike(recorded, version, there)) {
      return false;
    }
    schemaDigest = digest;
    return translateAlike(further, version, there);
  }

  private static boolean translateAlike(
      Map<String, Analysis> queries, int schemaVersion, Translator there) throws SQLException {
    try {
      for (Map.Entry<String, Analysis> query : queries.entrySet()) {
        Analysis used = query.getValue();
        if (used.schemaVersion() != schemaVersion
            && !meaning(used).equals(meaning(there.translate(query.getKey())))) {
          return false;
        }
      }
      return true;
    } catch (StatementException invalidThere) {
      return false;
    }
  }

  private static List<?> meaning(Analysis analysis) {
    return Lists.transform(
        analysis.statements(), each -> List.of(each.sql(), each.mode().parameters()));
  }
}
