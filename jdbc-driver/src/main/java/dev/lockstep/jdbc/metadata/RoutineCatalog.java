package dev.lockstep.jdbc.metadata;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;

/** Reads stored procedures and functions from {@code information_schema}. */
public final class RoutineCatalog {
  private static final String ROUTINES =
      """
      SELECT routine_name, remarks, returns_set, specific_name FROM information_schema.routines
      WHERE routine_type LIKE ? AND routine_name ILIKE ? ORDER BY 1, 4
      """;

  private static final String PARAMETERS =
      """
      SELECT routine_name, position, name, mode, type, default_value, specific_name FROM (
        SELECT routine_type, routine_name, 0 AS position, 'returnValue' AS name, 'RESULT' AS mode,
          declared_data_type AS type, NULL AS default_value, specific_name
        FROM information_schema.routines WHERE declared_data_type IS NOT NULL
        UNION ALL
        SELECT r.routine_type, r.routine_name, p.ordinal_position,
          coalesce(p.parameter_name, '$' || p.ordinal_position),
          CASE WHEN r.returns_set = 'YES' AND p.parameter_mode = 'OUT' THEN 'COLUMN'
            ELSE p.parameter_mode END,
          p.declared_data_type, p.parameter_default, r.specific_name
        FROM information_schema.routines r
        JOIN information_schema.parameters p ON p.specific_name = r.specific_name) AS parameter
      WHERE routine_type LIKE ? AND routine_name ILIKE ? AND name ILIKE ? ORDER BY 1, 7, 2
      """;

  /** A parameter's mode. A function also has its result, or the columns of its rows. */
  public enum Mode {
    IN,
    INOUT,
    OUT,
    RESULT,
    COLUMN
  }

  record Routine(String name, String remarks, boolean returnsRows, String specificName) {}

  /**
   * A parameter of a routine.
   *
   * @param position counted from 1; 0 for a function's result
   */
  public record Parameter(
      String routine,
      int position,
      String name,
      Mode mode,
      DeclaredType type,
      String defaultValue,
      String specificName) {}

  private final MetaDataSource source;

  public RoutineCatalog(MetaDataSource source) {
    this.source = source;
  }

  /** Returns the parameters of the procedures and functions with this name. */
  public List<Parameter> parametersOf(String routine) throws SQLException {
    return parameters("%", routine.replaceAll("[\\\\%_]", "\\\\$0"), null);
  }

  /** Returns the routines of a kind, which is PROCEDURE or FUNCTION. */
  List<Routine> routines(String kind, String namePattern) throws SQLException {
    return query(
        ROUTINES,
        row ->
            new Routine(
                row.getString(1),
                row.getString(2),
                row.getString(3).equals("YES"),
                row.getString(4)),
        kind,
        namePattern);
  }

  List<Parameter> parameters(String kind, String routinePattern, String namePattern)
      throws SQLException {
    return query(
        PARAMETERS,
        row ->
            new Parameter(
                row.getString(1),
                row.getInt(2),
                row.getString(3),
                Mode.valueOf(row.getString(4)),
                typeOf(row.getString(5)),
                row.getString(6),
                row.getString(7)),
        kind,
        routinePattern,
        namePattern);
  }

  private static DeclaredType typeOf(String declaration) {
    return declaration.endsWith("[]")
        ? StandardTypes.of(declaration.replace("[]", "")).asArray()
        : StandardTypes.of(declaration);
  }

  private <T> List<T> query(String sql, Catalog.RowMapper<T> mapper, String... patterns)
      throws SQLException {
    return source.hasRoutines()
        ? new Catalog(source)
            .query(sql, mapper, Arrays.stream(patterns).map(Catalog::pattern).toArray())
        : List.of();
  }
}
