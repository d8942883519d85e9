package dev.lockstep.sql.catalog;

import dev.lockstep.sql.catalog.TableModel.Clause;
import dev.lockstep.sql.catalog.TableModel.Kind;
import dev.lockstep.sql.runtime.value.TypeCheck;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The names of a table's keys and checks. A constraint that declares no name has the {@linkplain
 * GeneratedNames generated} one that follows from the table's definition. Before a change would
 * make another name follow, the present one is {@linkplain #pinned pinned}: written into the
 * definition.
 */
public final class ConstraintNames {
  private final TableModel table;
  private final Map<Clause, String> names = new LinkedHashMap<>();

  public ConstraintNames(TableModel table) {
    this.table = table;
    Set<String> taken = new TreeSet<>(SqlNames.ORDER);
    table.clauses().stream().map(Clause::name).filter(Objects::nonNull).forEach(taken::add);
    for (Clause clause : table.clauses()) {
      if (label(clause) != null && !TypeCheck.isTypeCheck(table.text(table.ruleSpan(clause)))) {
        String name = clause.name();
        for (int attempt = 0; name == null; attempt++) {
          String candidate = generated(clause, attempt);
          name = taken.add(candidate) ? candidate : null;
        }
        names.put(clause, name);
      }
    }
  }

  /** Returns the keys and the user's checks, in the order of the definition. */
  public List<Clause> constraints() {
    return List.copyOf(names.keySet());
  }

  /** Returns the name of one of the {@link #constraints}. */
  public String of(Clause constraint) {
    return names.get(constraint);
  }

  /** Returns the clause of this name, or null. */
  public Clause find(String name) {
    Clause declared = table.constraint(name);
    return declared != null
        ? declared
        : names.keySet().stream()
            .filter(each ->
                SqlNames.same(name, GeneratedNames.clipped(of(each)))
                    || SqlNames.same(of(each), GeneratedNames.clipped(name)))
            .findFirst()
            .orElse(null);
  }

  /** Returns the name that a constraint gets after so many other choices were taken. */
  public String generated(Clause constraint, int attempt) {
    List<String> columns = columnsOf(constraint);
    boolean omitsColumns =
        constraint.kind() == Kind.PRIMARY_KEY
            || (constraint.rule() instanceof Constraint.Check && columns.size() > 1);
    return GeneratedNames.of(
        SqlNames.lower(QualifiedName.localPart(table.name())),
        omitsColumns ? List.of() : columns,
        label(constraint),
        attempt);
  }

  /** Returns the columns of a key, or those that a check reads, in lower case. */
  public List<String> columnsOf(Clause constraint) {
    Stream<String> columns =
        constraint.rule() instanceof Constraint.Check check
            ? table.columns().stream()
                .map(Definition.Column::name)
                .filter(column -> TableModel.reads(check.condition(), column))
            : constraint.columns().stream();
    return columns.map(SqlNames::lower).toList();
  }

  /**
   * Whether a constraint's name has a number only because another constraint took the plain one.
   */
  public boolean isNumbered(Clause constraint) {
    return constraint.name() == null && !of(constraint).equals(generated(constraint, 0));
  }

  /** Returns the table's definition, in which the chosen constraints declare their names. */
  public String pinned(Predicate<Clause> chosen) {
    Map<Clause, String> pinned = new HashMap<>(names);
    pinned.keySet().removeIf(each -> each.name() != null || !chosen.test(each));
    return new TableEditor(table).withNames(pinned);
  }

  private static String label(Clause clause) {
    return switch (clause.kind()) {
      case PRIMARY_KEY -> "pkey";
      case UNIQUE -> "key";
      case FOREIGN_KEY -> "fkey";
      case DEFAULT, GENERATED, OTHER -> clause.rule() instanceof Constraint.Check ? "check" : null;
    };
  }
}
