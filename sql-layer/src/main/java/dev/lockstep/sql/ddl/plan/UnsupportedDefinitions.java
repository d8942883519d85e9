package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Clause;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.TypeName;
import java.util.List;
import java.util.regex.Pattern;

/** Refuses, by name, the parts of PostgreSQL's definitions that are parsed but not implemented. */
public final class UnsupportedDefinitions extends TreeWalker<StatementException> {
  private static final String USE_CHECK = "use a built-in type with a CHECK constraint";
  private static final String USE_ONE_TABLE = "use one table with an index";

  /** SQLite cannot store a type with brackets after its parentheses. */
  private static final Pattern SIZED_ARRAY = Pattern.compile("(?i)\\)\\s*(?:\\[|ARRAY)");

  private final boolean standard;

  private UnsupportedDefinitions(boolean standard) {
    this.standard = standard;
  }

  /**
   * Checks any statement of the extended dialect.
   *
   * @throws StatementException with 0AL01 and a remedy
   */
  public static void check(StatementTree tree, boolean standard) throws StatementException {
    new UnsupportedDefinitions(standard).statement(tree);
  }

  @Override
  public void statement(StatementTree tree) throws StatementException {
    if (tree instanceof Definition.CreateEnum) {
      throw refusal("CREATE TYPE", USE_CHECK);
    } else if (tree instanceof Definition.CreateDomain) {
      throw refusal("CREATE DOMAIN", USE_CHECK);
    } else if (tree instanceof Definition.ChangeType) {
      throw refusal("changing a type or cast", USE_CHECK);
    } else if (tree instanceof Definition.CreateMaterializedView
        || tree instanceof Definition.Refresh
        || (tree instanceof Definition.Drop drop
            && drop.kind() == Definition.ObjectKind.MATERIALIZED_VIEW)) {
      throw refusal("a materialized view", "use the standard mode");
    } else if (tree instanceof Definition.RenameSequence) {
      throw refusal("ALTER SEQUENCE ... RENAME", "use ALTER TABLE");
    } else if (tree instanceof Definition.CreateTable table) {
      refuse(table.clauses());
    } else if (tree instanceof Definition.CreateIndex index) {
      refuse(index.clauses());
    } else if (tree instanceof Definition.CreateSequence sequence) {
      refuse(sequence.clauses());
    } else if (tree instanceof Definition.AlterSequence sequence) {
      refuse(sequence.clauses());
    }
    super.statement(tree);
  }

  @Override
  public void query(QueryTree query) {
    // A query contains no definition.
  }

  @Override
  public void expression(Expression node) {
    // An expression contains no definition.
  }

  @Override
  protected void column(Definition.Column column) throws StatementException {
    checkType(column.type());
    super.column(column);
  }

  @Override
  protected void constraint(Constraint constraint) throws StatementException {
    refuse(constraint.clauses());
    if (constraint.rule() instanceof Constraint.Identity identity) {
      refuse(identity.clauses());
    } else if (constraint.rule() instanceof Constraint.RequiredColumn) {
      throw refusal("NOT NULL as a constraint of the table", "declare it with the column");
    } else if (constraint.rule() instanceof Constraint.ForeignKey key
        && key.reactions().stream().anyMatch(reaction -> !reaction.columns().isEmpty())) {
      throw refusal("a list of columns after SET NULL or SET DEFAULT", "use a trigger");
    }
  }

  @Override
  protected void alteration(Alteration action) throws StatementException {
    if (action instanceof Alteration.AddIdentity) {
      throw refusal(
          "ADD GENERATED AS IDENTITY", "create a sequence, and use nextval() as the default");
    } else if (action instanceof Alteration.DropIdentity) {
      throw refusal("DROP IDENTITY", "rebuild the table");
    } else if (action instanceof Alteration.RestartIdentity) {
      throw refusal(
          "ALTER COLUMN ... RESTART",
          "use UPDATE sqlite_sequence SET seq = <next number - 1> WHERE name = '<table>'");
    } else if (action instanceof Alteration.AttachPartition) {
      throw refusal("ATTACH PARTITION", USE_ONE_TABLE);
    } else if (action instanceof Alteration.SetOwner) {
      throw refusal("OWNER TO beside other actions", "send it as a statement of its own");
    } else if (action instanceof Alteration.SetType set) {
      checkType(set.type());
    }
    super.alteration(action);
  }

  private static void checkType(TypeName type) throws StatementException {
    if (type.schema() != null) {
      throw refusal("the qualified type " + type.text(), USE_CHECK).at(type.span());
    } else if (type.dimensions() > 0 && SIZED_ARRAY.matcher(type.text()).find()) {
      throw refusal("the array type " + type.text(), "use TEXT or JSON").at(type.span());
    }
  }

  private void refuse(List<Clause> clauses) throws StatementException {
    for (Clause clause : clauses) {
      if (!standard
          || !(clause instanceof Clause.OwnedBy || clause instanceof Clause.SequenceName)) {
        throw refusal(clause);
      }
    }
  }

  private static StatementException refusal(Clause clause) {
    if (clause == Clause.Flag.NULLS_NOT_DISTINCT) {
      return refusal("NULLS NOT DISTINCT", "use a unique index on coalesce(column, value)");
    } else if (clause instanceof Clause.Flag flag) {
      return dispensable(flag.name().replace('_', ' '));
    } else if (clause instanceof Clause.Like) {
      return refusal("CREATE TABLE … (LIKE table)", "list the columns");
    } else if (clause instanceof Clause.Inherits) {
      return refusal("INHERITS", "list the columns");
    } else if (clause instanceof Clause.PartitionOf) {
      return refusal("PARTITION OF", USE_ONE_TABLE);
    } else if (clause instanceof Clause.PartitionBy) {
      return refusal("PARTITION BY", USE_ONE_TABLE);
    } else if (clause instanceof Clause.AccessMethod method) {
      return dispensable("USING " + method.name());
    } else if (clause instanceof Clause.Storage storage) {
      return dispensable("WITH " + storage.parameters());
    } else if (clause instanceof Clause.Tablespace) {
      return dispensable("TABLESPACE");
    } else if (clause instanceof Clause.Include) {
      return refusal("INCLUDE", "create an index that has these columns as its last keys");
    } else if (clause instanceof Clause.OperatorClass operators) {
      return refusal("the operator class " + operators.name().name(), "leave it out");
    } else if (clause instanceof Clause.OwnedBy) {
      return refusal("OWNED BY", "drop the sequence with a statement of its own");
    } else if (clause instanceof Clause.SequenceName) {
      return dispensable("SEQUENCE NAME");
    } else if (clause instanceof Constraint.Deferral) {
      return refusal("[NOT] DEFERRABLE on this constraint", "only foreign keys can be deferred");
    }
    throw new IllegalArgumentException("not in the extended dialect: " + clause);
  }

  private static StatementException dispensable(String words) {
    return refusal(words, "leave out " + words);
  }

  private static StatementException refusal(String subject, String remedy) {
    return Refusal.unsupported(subject + " is not supported; " + remedy);
  }
}
