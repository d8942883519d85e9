package dev.lockstep.importer.csv;

import dev.lockstep.importer.api.SourcePosition;
import dev.lockstep.importer.core.ColumnKind;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.core.ImportedTimes;
import dev.lockstep.importer.core.StandardValues;
import dev.lockstep.importer.shared.TargetSettings;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Converts a row's values to INSERT parameters. Dates and times are bound as objects, so that the
 * driver stores them in the same time zone and format that it uses for query parameters.
 */
final class CsvParameters {
  private final List<String> columns;
  private final List<ColumnKind> kinds;
  private final TargetSettings target;
  private final StandardValues conversion;
  private final ImportReport report;
  private final boolean followsSession;

  /**
   * Creates a converter for the table.
   *
   * @param report records values that the standard SQL mode would round or reject
   * @param followsSession whether the session reads the timestamps, as it would in an INSERT.
   *     Otherwise one with an offset is stored in UTC, and the session must be in that zone
   */
  CsvParameters(
      Connection connection,
      String table,
      CsvTable rows,
      ImportReport report,
      boolean followsSession)
      throws SQLException {
    this.columns = rows.columns();
    this.kinds = rows.kinds();
    this.target = TargetSettings.of(connection);
    this.conversion = new StandardValues(target, connection, table, report);
    this.report = report;
    this.followsSession = followsSession;
  }

  List<Object> of(List<Object> values, SourcePosition place) {
    report.setLine(place.line());
    List<Object> parameters = new ArrayList<>(values.size());
    for (int i = 0; i < values.size(); i++) {
      Object value =
          values.get(i) instanceof String text ? typed(text, kinds.get(i)) : values.get(i);
      Object stored = conversion.convert(value, columns.get(i));
      // A stored time has lost its offset, so a session with a zone would take it for a local one.
      boolean staysAsWritten =
          stored != null && followsSession && conversion.holdsTimestamps(columns.get(i));
      parameters.add(staysAsWritten ? values.get(i) : stored);
    }
    return parameters;
  }

  private Object typed(String text, ColumnKind kind) {
    Temporal moment = kind.isTemporal() ? ImportedTimes.parse(text, kind) : null;
    if (!target.isStandardMode()) {
      return moment == null ? text : moment;
    }
    if (moment != null) {
      return Objects.requireNonNullElse(ImportedTimes.storedText(moment, target.zone()), text);
    }
    return switch (kind) {
      // Files also write true as -1 or 1.0.
      case BOOLEAN -> Long.valueOf(Double.parseDouble(text) == 0 ? 0 : 1);
      case REAL -> Double.valueOf(text);
      default -> text;
    };
  }
}
