package dev.lockstep.jdbc.metadata;

import java.sql.SQLException;
import java.util.List;

/** Reads the parameters of stored procedures and functions from {@code information_schema}. */
public final class RoutineCatalog {
  private static final String PARAMETERS =
      """
      SELECT routine_name, position, name, mode, type, default_value, specific_name FROM (
        SELECT routine_name, 0 AS position, 'returnValue' AS name, 'RESULT' AS mode,
          declared_data_type AS type, NULL AS default_value, specific_name
        FROM information_schema.routines AS lockstep_all WHERE declared_data_type IS NOT NULL
        UNION ALL
        SELECT r.routine_name, ordinal_position,
          coalesce(parameter_name, '$' || ordinal_position),
          CASE WHEN r.returns_set = 'YES' AND parameter_mode = 'OUT' THEN 'COLUMN'
            ELSE parameter_mode END,
          declared_data_type, parameter_default, r.specific_name
        FROM (SELECT routine_name, specific_name, returns_set
          FROM information_schema.routines AS lockstep_all) AS r
        JOIN information_schema.parameters AS lockstep_all
          ON lockstep_all.specific_name = r.specific_name) AS parameter
      WHERE routine_name ILIKE ? ORDER BY 1, 7, 2
      """;

  /** A parameter's mode. A function also has its result, or the columns of its rows. */
  public enum Mode {
    IN,
    INOUT,
    OUT,
    RESULT,
    COLUMN
  }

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
    if (!source.isStandardMode()) {
      return List.of();
    }
    return new Catalog(source)
        .query(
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
            Catalog.exactly(routine));
  }

  private static DeclaredType typeOf(String declaration) {
    return declaration.endsWith("[]")
        ? StandardTypes.of(declaration.replace("[]", "")).asArray()
        : StandardTypes.of(declaration);
  }
}
