package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.routine.procedure.Assembler.Label;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Evaluates resolved expressions. Each is a SELECT, unless it is a variable or a plain constant.
 */
final class Values {

  private static final Pattern SMALL_INTEGER = Pattern.compile("-?\\d{1,4}");
  private static final Pattern STRING = Pattern.compile("'[^']*+'");

  private final Unit unit;

  Values(Unit unit) {
    this.unit = unit;
  }

  static Expression parse(String sql) throws StatementException {
    return new SqlParser(sql, Dialect.EXTENDED).parseExpression();
  }

  /** Returns a slot with the value in its own type. It may be a variable, so only read it. */
  Slot evaluate(String expression) throws StatementException, SQLException {
    String sql = CallHoisting.inExpression(expression, unit);
    Slot slot = unit.code.slotReadBy(sql);
    if (slot == null) {
      Unit.Translated query = select(sql);
      slot = unit.code.slot(Field.of(query.statement()).get(0).type());
      unit.run(query, Op.Expect.FIRST, List.of(slot.register()), Op.NONE);
    }
    return slot;
  }

  /** Returns a slot with the value converted to a type. It may be a variable, so only read it. */
  Slot evaluate(String expression, VariableType type) throws StatementException, SQLException {
    String sql = CallHoisting.inExpression(expression, unit);
    Slot variable = unit.code.slotReadBy(sql);
    if (variable != null && Slot.fits(variable.type(), type)) {
      return new Slot(variable.register(), type, Set.of());
    } else if (sql.matches("\\?\\d++") && type.domain() == null && unit.bound.count > 0) {
      int number = Integer.parseInt(sql.substring(1));
      ColumnType target = unit.catalog.types().withLabels(type.column().widened());
      unit.bound.convert(
          number, new ParameterCoercion(number, target, ParameterCoercion.Use.CAST, null));
      return new Slot(number - 1, type, Set.of());
    }
    return copyOf(sql, type);
  }

  /** Returns a new slot with the value converted to a type. */
  Slot copyOf(String expression, VariableType type) throws StatementException, SQLException {
    Slot slot = unit.code.slot(type);
    assign(expression, slot);
    return slot;
  }

  void assign(String expression, Slot target) throws StatementException, SQLException {
    if (target.rules().contains(Slot.Rule.NOT_NULL)) {
      Slot value = evaluate(expression, target.type());
      unit.requireNotNull(value, "a variable that is declared NOT NULL");
      unit.code.copy(value.register(), target.register());
      return;
    }
    String sql = CallHoisting.inExpression(expression, unit);
    Slot source = unit.code.slotReadBy(sql);
    if (source != null && target.accepts(source.type())) {
      unit.code.copy(source.register(), target.register());
    } else if (!loadConstant(sql, target)) {
      unit.run(
          select(target.type().assigned(sql)),
          Op.Expect.FIRST,
          List.of(target.register()),
          Op.NONE);
    }
  }

  /** Assigns a row by position. Surplus values are dropped, and missing ones are NULL. */
  void assign(List<Slot> row, List<Slot> targets) throws StatementException, SQLException {
    for (int i = 0; i < targets.size(); i++) {
      assign(i < row.size() ? row.get(i).sql() : "NULL", targets.get(i));
    }
  }

  private boolean loadConstant(String sql, Slot target) {
    Object value;
    if (SqlNames.same("NULL", sql) && target.type().domain() == null) {
      value = null;
    } else if (SMALL_INTEGER.matcher(sql).matches() && target.accepts(VariableType.INTEGER)) {
      value = Long.valueOf(sql);
    } else if (STRING.matcher(sql).matches() && target.accepts(VariableType.TEXT)) {
      value = sql.substring(1, sql.length() - 1);
    } else if (sql.matches("(?i)true|false") && target.accepts(VariableType.BOOLEAN)) {
      value = SqlNames.same("true", sql) ? 1L : 0L;
    } else {
      return false;
    }
    unit.code.load(value, target.register());
    return true;
  }

  /** Goes to a label if a condition is false or NULL. */
  void jumpUnless(String condition, Label target) throws StatementException, SQLException {
    unit.code.jumpUnless(evaluate(condition, VariableType.BOOLEAN).register(), target);
  }

  /** Returns the type of an expression whose calls have been hoisted. */
  VariableType typeOf(String sql) throws StatementException, SQLException {
    Slot slot = unit.code.slotReadBy(sql);
    return slot != null ? slot.type() : Field.of(select(sql).statement()).get(0).type();
  }

  private Unit.Translated select(String sql) throws StatementException, SQLException {
    return unit.translate("SELECT " + sql + " AS lockstep_v");
  }
}
