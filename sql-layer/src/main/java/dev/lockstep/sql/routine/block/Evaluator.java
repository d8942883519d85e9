package dev.lockstep.sql.routine.block;

import dev.lockstep.sql.resolve.NameResolution;
import dev.lockstep.sql.routine.block.BlockVariables.Slot;
import dev.lockstep.sql.routine.block.BlockVariables.State;
import dev.lockstep.sql.routine.block.Script.Rows;
import dev.lockstep.sql.routine.block.Script.Value;
import dev.lockstep.sql.routine.variable.VariableResolver;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.PlStatement.Target;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;

/** Computes expressions and assignments during the translation, as far as they need no data. */
record Evaluator(Routine routine, Script script, BlockVariables variables) {

  /** Returns null if only a program can run the statement. */
  Rows rows(String sql) throws StatementException, SQLException {
    return variables.areKnownIn(sql)
        ? script.evaluate(
            VariableResolver.inStatement(
                NameResolution.ofBody(sql, script.catalog().namespace()),
                script.catalog(),
                variables,
                routine.variableConflict()))
        : null;
  }

  /** Returns null if only a program can compute the expression. */
  Value value(String expression, VariableType type) throws StatementException, SQLException {
    Rows rows = rows("SELECT " + expression);
    if (rows == null) {
      return null;
    } else if (rows.values().size() > 1) {
      throw Refusal.of("21000", "query returned more than one row");
    }
    return converted(rows.values().isEmpty() ? "NULL" : rows.values().get(0).get(0).sql(), type);
  }

  private Value converted(String constant, VariableType type)
      throws StatementException, SQLException {
    Rows rows = script.evaluate("SELECT " + type.assigned(constant));
    return rows == null ? null : rows.values().get(0).get(0);
  }

  /** Returns a value on which the course of the block depends. */
  Object required(String expression, VariableType type) throws StatementException, SQLException {
    Value value = value(expression, type);
    if (value == null) {
      throw dependsOnRows();
    }
    return value.stored();
  }

  /** Whether a condition is true or absent. */
  boolean holds(String condition) throws StatementException, SQLException {
    return condition == null || isTrue(required(condition, VariableType.BOOLEAN));
  }

  static boolean isTrue(Object stored) {
    return stored instanceof Number number && number.longValue() != 0;
  }

  static StatementException dependsOnRows() {
    return Refusal.unsupported(
        "the DDL of a DO block may depend on the catalog, but not on rows, time or chance; RAISE an"
            + " exception if the rows do not fit");
  }

  /** Whether the targets are whole variables, or one whole record. */
  boolean canAssign(List<Target> targets) {
    for (Target target : targets) {
      Slot slot = variables.find(target.path().get(0));
      if (slot == null
          || target.path().size() > 1
          || target.subscript() != null
          || (slot.type == null && targets.size() > 1)) {
        return false;
      }
    }
    return true;
  }

  /** Assigns a row, in which missing values are NULL. */
  void assign(List<Target> targets, List<String> labels, List<Value> row)
      throws StatementException, SQLException {
    for (int i = 0; i < targets.size(); i++) {
      Slot slot = variables.find(targets.get(i).path().get(0));
      if (slot.type == null) {
        slot.fields = new LinkedHashMap<>();
        for (int field = 0; field < labels.size(); field++) {
          slot.fields.putIfAbsent(SqlNames.lower(labels.get(field)), sqlAt(row, field));
        }
        slot.state = State.KNOWN;
      } else {
        assign(slot, converted(sqlAt(row, i), slot.type));
      }
    }
  }

  void assign(Slot slot, Value value) throws StatementException, SQLException {
    if (value == null) {
      throw dependsOnRows();
    } else if (value.stored() == null && slot.declaration.isNotNull()) {
      throw Refusal.of("22004", "the variable " + slot.name() + " cannot be NULL");
    }
    slot.value = named(value, slot.declaration.type().text()).sql();
    slot.state = State.KNOWN;
  }

  /** A variable such as a {@code regclass} holds an object's name, even if it gets the number. */
  private Value named(Value value, String type) throws StatementException, SQLException {
    return VariableType.needsName(type, value.stored())
        ? value("CAST(" + value.sql() + " AS " + type + ")", VariableType.TEXT)
        : value;
  }

  private static String sqlAt(List<Value> row, int index) {
    return index < row.size() ? row.get(index).sql() : "NULL";
  }

  void setFound(boolean found) {
    variables.found().value = String.valueOf(found);
    variables.found().state = State.KNOWN;
  }
}
