package dev.lockstep.jdbc.metadata;

import dev.lockstep.jdbc.metadata.RoutineCatalog.Parameter;
import dev.lockstep.jdbc.metadata.RoutineCatalog.Routine;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The rows with which {@link DatabaseMetaData} describes procedures and functions. */
final class RoutineRows {
  private final MetaDataSource source;
  private final RoutineCatalog catalog;
  private final String schema;

  RoutineRows(MetaDataSource source, String schema) {
    this.source = source;
    this.catalog = new RoutineCatalog(source);
    this.schema = schema;
  }

  List<Object[]> procedures(String pattern) throws SQLException {
    List<Object[]> rows = new ArrayList<>();
    for (Routine routine : catalog.routines("PROCEDURE", pattern)) {
      long type = DatabaseMetaData.procedureNoResult;
      rows.add(
          new Object[] {
            null,
            schema,
            routine.name(),
            null,
            null,
            null,
            routine.remarks(),
            type,
            routine.specificName()
          });
    }
    return rows;
  }

  /** Lists the stored functions together with SQLite's own. */
  List<Object[]> functions(String pattern) throws SQLException {
    Map<String, Routine> functions = new TreeMap<>();
    new Catalog(source)
        .functions(pattern)
        .forEach(name -> functions.put(name, new Routine(name, null, false, name)));
    catalog
        .routines("FUNCTION", pattern)
        .forEach(stored -> functions.put(stored.specificName(), stored));
    List<Object[]> rows = new ArrayList<>();
    for (Routine routine : functions.values()) {
      long type =
          routine.returnsRows()
              ? DatabaseMetaData.functionReturnsTable
              : DatabaseMetaData.functionNoTable;
      rows.add(
          new Object[] {
            null, schema, routine.name(), routine.remarks(), type, routine.specificName()
          });
    }
    return rows;
  }

  List<Object[]> procedureColumns(String pattern, String columnPattern) throws SQLException {
    List<Object[]> rows = new ArrayList<>();
    for (Parameter parameter : catalog.parameters("PROCEDURE", pattern, columnPattern)) {
      int mode =
          switch (parameter.mode()) {
            case IN -> DatabaseMetaData.procedureColumnIn;
            case INOUT -> DatabaseMetaData.procedureColumnInOut;
            case OUT, RESULT, COLUMN -> DatabaseMetaData.procedureColumnOut;
          };
      rows.add(column(parameter, mode, parameter.defaultValue(), null, null));
    }
    return rows;
  }

  List<Object[]> functionColumns(String pattern, String columnPattern) throws SQLException {
    List<Object[]> rows = new ArrayList<>();
    for (Parameter parameter : catalog.parameters("FUNCTION", pattern, columnPattern)) {
      int mode =
          switch (parameter.mode()) {
            case IN -> DatabaseMetaData.functionColumnIn;
            case INOUT -> DatabaseMetaData.functionColumnInOut;
            case OUT -> DatabaseMetaData.functionColumnOut;
            case RESULT -> DatabaseMetaData.functionReturn;
            case COLUMN -> DatabaseMetaData.functionColumnResult;
          };
      rows.add(column(parameter, mode));
    }
    return rows;
  }

  /** Builds a parameter's row. Only procedures have further columns after REMARKS. */
  private Object[] column(Parameter parameter, long mode, Object... afterRemarks) {
    DeclaredType type = parameter.type();
    List<Object> row = new ArrayList<>();
    Collections.addAll(row, null, schema, parameter.routine(), parameter.name(), mode);
    Collections.addAll(row, (long) type.jdbcType(), type.name(), (long) type.size(), null);
    Collections.addAll(row, (long) type.scale(), type.isNumber() ? 10L : null);
    Collections.addAll(row, (long) DatabaseMetaData.procedureNullable, null);
    Collections.addAll(row, afterRemarks);
    Collections.addAll(row, null, (long) parameter.position(), "YES", parameter.specificName());
    return row.toArray();
  }
}
