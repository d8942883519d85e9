package dev.lockstep.importer.foreign;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.sql.syntax.Clause;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.SequenceOption;
import dev.lockstep.sql.syntax.TypeName;
import dev.lockstep.sql.syntax.Unparsed;
import java.util.List;
import java.util.Set;

/** Sets the attributes of a column or domain from its parsed definition. */
final class ColumnCollector {
  private final DumpContext context;
  private final DumpSession session;
  private final DumpTable table;
  private final DumpColumn column;

  ColumnCollector(DumpContext context, DumpSession session, DumpTable table, DumpColumn column) {
    this.context = context;
    this.session = session;
    this.table = table;
    this.column = column;
  }

  void define(TypeName type, List<Constraint> constraints, String sql) throws ImportException {
    if (type.name().matches("(?i)(?:big|small)serial|serial[248]?")) {
      addIdentity(List.of(), List.of());
    }
    DumpTypes.setPostgres(type, column, context, session.schema());
    for (Constraint constraint : constraints) {
      if (!apply(constraint.rule(), sql)) {
        new ConstraintCollector(context.report(), table, sql).add(constraint, column);
      }
    }
  }

  /** Applies a rule that is an attribute of the column. Returns false for other rules. */
  private boolean apply(Constraint.Rule rule, String sql) throws ImportException {
    if (rule instanceof Constraint.Nullable nullable) {
      column.isNotNull |= !nullable.allowed();

    } else if (rule instanceof Constraint.Default given) {
      setDefault(DumpExpression.of(given.value(), sql));
    } else if (rule instanceof Constraint.Generated generated) {
      column.generatedAs = DumpExpression.of(generated.value(), sql);
      column.isStored = generated.stored();
    } else if (rule instanceof Constraint.Identity identity) {
      addIdentity(identity.options(), identity.clauses());
    } else if (rule instanceof Constraint.Collation collation) {
      collate(collation.name());
    } else {
      return rule instanceof Unparsed unparsed && applyUnparsed(unparsed);
    }
    return true;
  }

  /** Notes a default or generated value that did not parse, since rows may depend on it. */
  private boolean applyUnparsed(Unparsed rule) {
    switch (rule.keyword()) {
      case "DEFAULT" ->
          setDefault(DumpExpression.of(rule.text().substring("DEFAULT".length()).strip()));
      case "GENERATED", "AS" ->
          column.generatedAs =
              new DumpExpression(rule.text().replaceFirst("(?s)^[^(]*\\((.*)\\)[^)]*", "$1"), null);
      default -> {
        return false;
      }
    }
    return true;
  }

  private void collate(String name) {
    if (context.schema().caseInsensitiveCollations.contains(name)) {
      column.collation = "NOCASE";
    } else if (!Set.of("C", "POSIX", "default", "ucs_basic").contains(name)) {
      context.report().leftOut("collation " + name + " of " + table.nameOf(column));
    }
  }

  void setDefault(DumpExpression value) {
    Expression call = value.tree();
    boolean isNumbered = call != null && call.isCallOf("nextval") && call.operands().size() == 1;
    column.sequence =
        isNumbered
            ? context.schema().findSequence(session.qualified(DumpSequence.nameIn(call.operand(0))))
            : null;
    column.defaultValue = column.sequence == null ? value : null;
    column.defaultLiteral = value.literal();
  }

  void addIdentity(List<SequenceOption> options, List<Clause> clauses) throws ImportException {
    DumpName name =
        new DumpName(table.name.schema(), table.name.name() + "_" + column.name + "_seq");
    for (Clause clause : clauses) {
      if (clause instanceof Clause.SequenceName given) {
        name = session.qualified(given.name());
      }
    }
    if (context.schema().find(name) instanceof DumpSequence known) {
      column.sequence = known;
    } else {
      column.sequence = new DumpSequence(name);
      context.schema().add(column.sequence);
    }

    column.sequence.apply(options, clauses, context.report());
  }
}
