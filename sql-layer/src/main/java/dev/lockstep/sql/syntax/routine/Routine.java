package dev.lockstep.sql.syntax.routine;

import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;

/**
 * A function, a procedure or a DO block.
 *
 * @param sql the CREATE or DO statement
 * @param name {@code inline_code_block} for a DO block
 * @param parameters in their order, followed by the columns of RETURNS TABLE
 * @param returns without a RETURNS type, the type of a function's only output, RECORD if there are
 *     other outputs, or else VOID
 * @param returnsSet true for SETOF and TABLE
 * @param searchPath the schemas of {@code SET search_path}, or null for those of the caller
 * @param source the body's text, whose first line has the number 1
 * @param body in the language SQL, a block with only {@link PlStatement.Sql} statements; {@code
 *     RETURN x} is {@code SELECT x} there
 */
public record Routine(
    String sql,
    Kind kind,
    String name,
    List<Parameter> parameters,
    RoutineType returns,
    boolean returnsSet,
    Language language,
    Volatility volatility,
    boolean isStrict,
    boolean isSecurityDefiner,
    List<String> searchPath,
    VariableConflict variableConflict,
    String source,
    PlStatement.Block body) {

  public enum Kind {
    FUNCTION,
    PROCEDURE,
    DO
  }

  public enum Language {
    SQL,
    PLPGSQL
  }

  public enum Volatility {
    VOLATILE,
    STABLE,
    IMMUTABLE
  }

  /** What a name means that is both a variable and a column. In the language SQL, the column. */
  public enum VariableConflict {
    ERROR,
    USE_VARIABLE,
    USE_COLUMN
  }

  public enum Mode {
    IN,
    OUT,
    INOUT,
    TABLE
  }

  /**
   * A parameter. In PL/pgSQL, {@code $1} counts all parameters; in SQL, only the inputs.
   *
   * @param name null if it has none
   * @param defaultValue an expression, or null
   */
  public record Parameter(String name, Mode mode, RoutineType type, String defaultValue) {
    public boolean isInput() {
      return mode == Mode.IN || mode == Mode.INOUT;
    }

    public boolean isOutput() {
      return mode != Mode.IN;
    }
  }

  public Routine withBody(PlStatement.Block other) {
    return with(searchPath, other);
  }

  /** Returns the routine with another path, which its {@link #sql} does not show. */
  public Routine withSearchPath(List<String> other) {
    return with(other, body);
  }

  private Routine with(List<String> path, PlStatement.Block block) {
    return new Routine(
        sql,
        kind,
        name,
        parameters,
        returns,
        returnsSet,
        language,
        volatility,
        isStrict,
        isSecurityDefiner,
        path,
        variableConflict,
        source,
        block);
  }

  public List<Parameter> inputs() {
    return parameters.stream().filter(Parameter::isInput).toList();
  }

  /** Returns the parameters that take arguments. A procedure's outputs are among them. */
  public List<Parameter> arguments() {
    return kind == Kind.PROCEDURE ? parameters : inputs();
  }

  public List<Parameter> outputs() {
    return parameters.stream().filter(Parameter::isOutput).toList();
  }

  /**
   * Whether a trigger function may change a column of its row. It cannot if it never mentions the
   * column, and uses no row as a whole except to return NEW.
   */
  public boolean mayAssignToRow(String column) {
    Words words = Words.of(source);
    for (int i = 0; i < words.size(); i++) {
      String word = words.unquoted(i);
      boolean isReturned = i > 0 && words.are(i - 1, "RETURN");
      boolean isRow = SqlNames.same(word, "new") || SqlNames.same(word, "old");
      if (SqlNames.same(word, column)
          || (isReturned ? !words.are(i, "NEW") : isRow && !words.isSymbol(i + 1, '.'))) {
        return true;
      }
    }
    return false;
  }

  public boolean isTriggerFunction() {
    return returns.kind() == RoutineType.Kind.TRIGGER;
  }
}
