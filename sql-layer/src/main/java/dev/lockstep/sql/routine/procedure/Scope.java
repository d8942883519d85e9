package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.routine.procedure.Assembler.Label;
import dev.lockstep.sql.routine.variable.Variables;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A list of statements, with the names that it declares and the places that it can jump to. */
final class Scope implements Variables {

  /** What a name stands for. Only one component is not null. */
  private record Meaning(Slot slot, RecordVariable record, String constant) {
    static final Meaning NONE = new Meaning(null, null, null);
  }

  private final Scope outer;
  private final String label;
  private final Map<String, Meaning> names = new TreeMap<>(SqlNames.ORDER);

  /** The records that the statements so far are certain to have assigned. */
  private final Set<RecordVariable> assigned = new HashSet<>();

  /** Where EXIT goes, if this is a block or a loop. */
  final Label exit = new Label();

  /** Where CONTINUE goes; null unless this is a loop. */
  Label repeat;

  /** The register that tells whether the innermost FOR loop has run its body. */
  int hasRun;

  /** The number of enclosing blocks whose handlers are active. */
  int openTries;

  /** The error that the innermost handler has caught, or null. */
  Errors.Caught caught;

  /** Whether the expression is part of a message, and so may read SQLERRM. */
  boolean isMessage;

  Scope(Scope outer, String label) {
    this.outer = outer;
    this.label = label;
    this.openTries = outer == null ? 0 : outer.openTries;
    this.hasRun = outer == null ? Op.NONE : outer.hasRun;
    this.caught = outer == null ? null : outer.caught;
  }

  Scope nested() {
    return new Scope(this, null);
  }

  void declare(String name, Slot slot) {
    names.put(name, new Meaning(slot, null, null));
  }

  void declare(String name, RecordVariable record) {
    names.put(name, new Meaning(null, record, null));
  }

  void declareConstant(String name, String sql) {
    names.put(name, new Meaning(null, null, sql));
  }

  void declareAlias(String name, String target) throws StatementException {
    if (find(null, target).equals(Meaning.NONE)) {
      throw Refusal.of(SqlState.UNDEFINED_OBJECT, "variable \"" + target + "\" does not exist");
    }
    names.put(name, find(null, target));
  }

  private Meaning find(String block, String name) {
    if ((block == null || SqlNames.same(block, label)) && names.containsKey(name)) {
      return names.get(name);
    }
    return outer == null ? Meaning.NONE : outer.find(block, name);
  }

  private Meaning find(List<String> path) {
    return path.isEmpty() || path.size() > 2
        ? Meaning.NONE
        : find(path.size() == 2 ? path.get(0) : null, path.get(path.size() - 1));
  }

  /** Returns the record of a name that a label may qualify, or null. */
  RecordVariable record(List<String> path) {
    return find(path).record();
  }

  /** Returns a scalar variable or a record's field, or null. */
  Slot slot(List<String> path) throws StatementException {
    RecordVariable record = record(path.subList(0, path.size() - 1));
    return record == null ? find(path).slot() : record.field(path.get(path.size() - 1), this);
  }

  /** Returns the slot that a statement assigns to. */
  Slot target(PlStatement.Target target) throws StatementException {
    Slot slot = slot(target.path());
    String name = "\"" + String.join(".", target.path()) + "\"";
    if (slot == null) {
      throw Refusal.of(Refusal.SYNTAX, "syntax error: " + name + " is not a known scalar variable");
    } else if (slot.rules().contains(Slot.Rule.CONSTANT)) {
      throw Refusal.of(SqlState.ERROR_IN_ASSIGNMENT, "variable " + name + " is declared CONSTANT");
    }
    return slot;
  }

  @Override
  public String value(String qualifier, String name) throws StatementException {
    Slot slot = slot(qualifier == null ? List.of(name) : List.of(qualifier, name));
    if (slot != null && slot.rules().contains(Slot.Rule.WORDING) && !isMessage) {
      throw Errors.storedWording(name);
    }
    return slot == null ? find(qualifier, name).constant() : slot.sql();
  }

  @Override
  public Map<String, String> fields(String name) throws StatementException {
    RecordVariable record = record(List.of(name));
    if (record == null) {
      return null;
    }
    RecordVariable.Shape shape = record.read(this);
    Map<String, String> fields = new LinkedHashMap<>();
    for (Field field : shape.fields()) {
      if (fields.put(field.name(), shape.slots().get(fields.size()).sql()) != null) {
        throw Refusal.unsupported(
            name + " has two fields called " + field.name() + "; use aliases");
      }
    }
    return fields;
  }

  @Override
  public boolean isAbsent(String name) throws StatementException {
    RecordVariable record = record(List.of(name));
    return record != null && record.isAbsent;
  }

  void noteAssigned(RecordVariable record) {
    assigned.add(record);
  }

  boolean isAssigned(RecordVariable record) {
    return assigned.contains(record) || (outer != null && outer.isAssigned(record));
  }

  boolean isInLoop() {
    return enclosing(null) != null;
  }

  /** Returns the block or loop with a label, or without one the innermost loop; or null. */
  Scope enclosing(String wanted) {
    if (wanted == null ? repeat != null : SqlNames.same(wanted, label)) {
      return this;
    }
    return outer == null ? null : outer.enclosing(wanted);
  }
}
