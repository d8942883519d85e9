package dev.lockstep.sql.routine.step;

import dev.lockstep.sql.routine.variable.Variables;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The variables of a routine, a block or a loop. */
final class Scope implements Variables {
  private final Scope outer;
  private final String label;
  private final Map<String, Variable> variables = new TreeMap<>(SqlNames.ORDER);

  Scope(Scope outer, String label) {
    this.outer = outer;
    this.label = label;
  }

  <T extends Variable> T declare(String name, T variable) {
    variables.put(name, variable);
    return variable;
  }

  Variable.Scalar declare(String name, Value value) {
    return declare(name, new Variable.Scalar(name, value));
  }

  /** Returns a variable that a label may qualify, or a record's field; or null. */
  Variable find(List<String> path) throws StatementException {
    String name = path.get(path.size() - 1);
    if (path.size() == 1) {
      return find(null, name);
    } else if (find(path.subList(0, path.size() - 1)) instanceof Variable.Row record) {
      String owner = path.get(path.size() - 2);
      return fieldsOf(owner, record).stream()
          .filter(field -> SqlNames.same(field.name, name))
          .findFirst()
          .orElseThrow(() ->
              Refusal.of(
                  SqlState.UNDEFINED_COLUMN,
                  "record \"" + owner + "\" has no field \"" + name + "\""));
    }
    return path.size() == 2 ? find(path.get(0), name) : null;
  }

  private Variable find(String block, String name) {
    if ((block == null || SqlNames.same(block, label)) && variables.containsKey(name)) {
      return variables.get(name);
    }
    return outer == null ? null : outer.find(block, name);
  }

  /** Returns the variable if the expression is only its name, or else null. */
  Variable namedBy(String expression) {
    Words words = Words.of(expression);
    return words.size() == 1 && !words.is(0, SqlToken.Type.STRING)
        ? find(null, words.unquoted(0))
        : null;
  }

  private static List<Variable.Scalar> fieldsOf(String name, Variable.Row record)
      throws StatementException {
    if (record.fields.isEmpty()) {
      throw Refusal.of(
          SqlState.NOT_IN_PREREQUISITE_STATE, "record \"" + name + "\" is not assigned yet");
    }
    return record.fields;
  }

  @Override
  public String value(String qualifier, String name) throws StatementException {
    Variable found = find(qualifier == null ? List.of(name) : List.of(qualifier, name));
    return found instanceof Variable.Scalar scalar ? scalar.value.sql() : null;
  }

  @Override
  public Map<String, String> fields(String name) throws StatementException {
    if (!(find(null, name) instanceof Variable.Row record)) {
      return null;
    }
    Map<String, String> fields = new LinkedHashMap<>();
    for (Variable.Scalar field : fieldsOf(name, record)) {
      if (fields.put(field.name, field.value.sql()) != null) {
        throw Refusal.unsupported(name + " has two fields called " + field.name + "; use aliases");
      }
    }
    return fields;
  }
}
