package dev.lockstep.sql.routine.step;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.resolve.NameResolution;
import dev.lockstep.sql.routine.procedure.ArrayElements;
import dev.lockstep.sql.routine.procedure.Field;
import dev.lockstep.sql.routine.procedure.Signature;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.routine.RoutineType;
import java.util.ArrayList;
import java.util.List;

/** Declares variables, and stores values in them. */
record Assignments(Evaluator evaluator) {

  void declare(PlStatement.Declaration declaration, Scope scope) throws StatementException {
    if (declaration instanceof PlStatement.Alias alias) {
      scope.declare(alias.name(), existing(List.of(alias.target()), scope));
    } else if (declaration instanceof PlStatement.Cursor cursor) {
      scope.declare(cursor.name(), new Cursor(cursor.name(), cursor, scope));
    } else if (declaration instanceof PlStatement.Variable variable) {
      scope.declare(variable.name(), initialized(variable, scope));
    }
  }

  private Variable initialized(PlStatement.Variable declaration, Scope scope)
      throws StatementException {
    Variable variable = create(declaration, scope);
    if (variable instanceof Variable.Scalar scalar) {
      scalar.isNotNull = declaration.isNotNull();
      if (declaration.initial() != null) {
        store(scalar, evaluator.value(declaration.initial(), scalar.type, scope));
      }
      scalar.isConstant = declaration.isConstant();
    } else if (variable instanceof Variable.Row record && declaration.initial() != null) {
      Table row = evaluator.row(declaration.initial(), scope);
      store(record, row.columns(), row.firstOrNulls());
    }
    return variable;
  }

  /** Returns a variable that is NULL. */
  Variable create(PlStatement.Variable declaration, Scope scope) throws StatementException {
    RoutineType written = declaration.type();
    if (written.isCursor()) {
      return new Cursor(declaration.name(), null, scope);
    } else if (written.kind() == RoutineType.Kind.RECORD) {
      return new Variable.Row(List.of());
    } else if (written.kind() == RoutineType.Kind.TYPE_OF
        && scope.find(written.path()) instanceof Variable.Scalar model) {
      return new Variable.Scalar(declaration.name(), new Value(model.type, null));
    }
    return evaluator
        .session()
        .lookUp((catalog, translator) -> {
          RoutineType type = NameResolution.ofVariable(written, catalog.namespace());
          CatalogTable table = Signature.table(type, catalog);
          return table != null
              ? new Variable.Row(Field.of(table))
              : new Variable.Scalar(
                  declaration.name(), new Value(Signature.scalar(type, catalog), null));
        });
  }

  void assign(PlStatement.Assign assign, Scope scope) throws StatementException {
    PlStatement.Target target = assign.target();
    if (existing(target.path(), scope) instanceof Variable.Row record) {
      Table row = evaluator.row(assign.value(), scope);
      store(record, row.columns(), row.firstOrNulls());
    } else if (target.subscript() == null) {
      Variable.Scalar scalar = scalar(target, scope);
      store(scalar, evaluator.value(assign.value(), scalar.type, scope));
    } else {
      assignElement(assign, scalar(target, scope), scope);
    }
  }

  private void assignElement(PlStatement.Assign assign, Variable.Scalar array, Scope scope)
      throws StatementException {
    if (!(array.type.column().custom() instanceof ArrayType type)) {
      throw Refusal.unsupported("only an array's element can be assigned; for JSON use jsonb_set");
    }
    String subscript = assign.target().subscript();
    Object index =
        evaluator.required(
            "the subscript in an assignment", subscript, VariableType.INTEGER, scope);
    Value element = evaluator.value(assign.value(), VariableType.of(type.element()), scope);
    String old = array.value.sql();
    if (evaluator.value(ArrayElements.leavesGap(old, index.toString())).isTrue()) {
      throw Refusal.unsupported(ArrayElements.GAP);
    }
    store(
        array,
        evaluator.value(ArrayElements.replaced(old, index.toString(), element.sql()), array.type));
  }

  /** Assigns a row to one record or to scalars. Missing values are NULL. */
  void assign(List<PlStatement.Target> targets, List<Field> columns, List<Value> row, Scope scope)
      throws StatementException {
    if (targets.size() == 1
        && existing(targets.get(0).path(), scope) instanceof Variable.Row record) {
      store(record, columns, row);
      return;
    }
    List<Variable.Scalar> scalars = new ArrayList<>();
    for (PlStatement.Target target : targets) {
      scalars.add(scalar(target, scope));
    }
    storeAll(scalars, row);
  }

  private void store(Variable.Row record, List<Field> columns, List<Value> row)
      throws StatementException {
    if (!record.hasRowType) {
      record.reshape(columns);
    }
    storeAll(record.fields, row);
  }

  private void storeAll(List<Variable.Scalar> scalars, List<Value> row) throws StatementException {
    for (int i = 0; i < scalars.size(); i++) {
      Variable.Scalar scalar = scalars.get(i);
      store(scalar, evaluator.converted(i < row.size() ? row.get(i) : Value.NULL, scalar.type));
    }
  }

  private static void store(Variable.Scalar scalar, Value value) throws StatementException {
    if (scalar.isConstant) {
      throw Refusal.of(
          SqlState.ERROR_IN_ASSIGNMENT, "variable \"" + scalar.name + "\" is declared CONSTANT");
    } else if (scalar.isNotNull && value.stored() == null) {
      throw Refusal.of(
          SqlState.NULL_VALUE_NOT_ALLOWED, "the variable " + scalar.name + " cannot be NULL");
    }
    scalar.value = value;
  }

  private static Variable.Scalar scalar(PlStatement.Target target, Scope scope)
      throws StatementException {
    if (existing(target.path(), scope) instanceof Variable.Scalar scalar) {
      return scalar;
    }
    throw Refusal.of(
        Refusal.SYNTAX,
        "syntax error: \"" + String.join(".", target.path()) + "\" is not a scalar variable");
  }

  private static Variable existing(List<String> path, Scope scope) throws StatementException {
    Variable variable = scope.find(path);
    if (variable == null) {
      throw Refusal.of(
          Refusal.SYNTAX,
          "syntax error: \"" + String.join(".", path) + "\" is not a known variable");
    }
    return variable;
  }
}
