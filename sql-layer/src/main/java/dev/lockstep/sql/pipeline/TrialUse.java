package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.routine.fold.TriggerFolding;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.value.TypeCheck;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Definition.Event;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TypeAction;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineCommand;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compiles a statement that uses a new object, and turns its error into a warning. SQLite looks
 * into a view, trigger or default only when a statement needs it. Such definitions are not refused,
 * because released migrations contain them, and a later one may create what is missing.
 */
final class TrialUse {
  private interface Use {
    void compile() throws StatementException, SQLException;
  }

  private final ScriptSchema schema;
  private final List<String> warnings = new ArrayList<>();

  /** Begins the trial of a definition that has just been added to the schema. */
  TrialUse(ScriptSchema schema) {
    this.schema = schema;
  }

  /** Returns the warnings for a definition, whose tree may be null. */
  List<String> of(String sql, StatementTree tree) throws StatementException, SQLException {
    return trying(() -> definition(sql, tree));
  }

  /** Returns the warnings for a command on routines and function triggers, which may be null. */
  List<String> of(RoutineCommand command) throws StatementException, SQLException {
    return trying(() -> command(command));
  }

  private List<String> trying(Use uses) throws StatementException, SQLException {
    try {
      uses.compile();
    } catch (StatementException e) {
      // The definition itself fails, and reports that when it runs.
      rethrowIfGivenUp(e);
    }
    return warnings.stream().distinct().toList();
  }

  private void definition(String sql, StatementTree tree) throws StatementException, SQLException {
    if (tree instanceof Definition.CreateTable table) {
      table(table.head().name().name());
    } else if (tree instanceof Definition.AlterTable alter
        && alter.actions().stream().anyMatch(TrialUse::mayAddExpression)) {
      table(alter.name().name());
    } else if (tree instanceof Definition.CreateView view) {
      String name = view.head().name().name();
      StatementCompiler compiler = schema.newCompiler();
      attempt("a query of " + name, () -> compiler.analyze("SELECT * FROM " + Words.name(name)));
    } else if (tree instanceof Definition.CreateTrigger trigger) {
      write(trigger.table().name(), trigger.event(), trigger.columns());
    } else if (tree instanceof Definition.CreateDomain domain) {
      for (Constraint each : domain.constraints()) {
        if (each.rule() instanceof Constraint.Default given) {
          defaultOf(domain.name().name(), given.value().span().in(sql));
        }
      }
    } else if (tree instanceof Definition.ChangeType change
        && change.action() instanceof TypeAction.SetDefault set
        && set.value() != null) {
      defaultOf(change.name().name(), set.value().span().in(sql));
    }
  }

  /** The body of a routine or AFTER trigger needs no trial: its compiler has given the warnings. */
  private void command(RoutineCommand command) throws StatementException, SQLException {
    if (command instanceof RoutineCommand.Create create) {
      for (Routine.Parameter input : create.routine().inputs()) {
        if (input.defaultValue() != null) {
          defaultOf("a parameter of " + create.routine().name(), input.defaultValue());
        }
      }
    } else if (!(command instanceof RoutineCommand.CreateTrigger)) {
      return;
    }
    for (FunctionTrigger trigger : schema.triggerFolding().catalog().routines().triggers()) {
      if (trigger.isFolded() && trigger.isDefinedBy(command)) {
        for (Event event : trigger.events().stream().sorted().toList()) {
          write(trigger.table(), event, trigger.columns());
        }
      }
    }
  }

  private static boolean mayAddExpression(Alteration action) {
    return action instanceof Alteration.AddConstraint add
        ? add.constraint().rule() instanceof Constraint.Check
        : action instanceof Alteration.AddColumn
            || action instanceof Alteration.Redefine
            || (action instanceof Alteration.SetDefault set && set.value() != null);
  }

  /** Tries a table on its own, since a copy of a large schema costs more than the definition. */
  private void table(String name) throws StatementException, SQLException {
    StoredDefinition table = schema.table(name);
    if (table == null
        || !(SqlParser.tryParse(table.sql()) instanceof Definition.CreateTable tree)
        || !computes(new TableModel(new SourceText(table.sql()), tree))) {
      return;
    }
    String use = "an INSERT with the defaults of " + name;
    try (SchemaCopy alone = schema.copyOfOnly(table)) {
      alone.execute("PRAGMA foreign_keys = OFF");
      StatementCompiler compiler = alone.compiler(ClientOptions.DEFAULT);
      attempt(use, () -> compiler.compileOrRefuse(StatementShape.of(insertInto(name))));
    }
    // A sequence is looked up only when a number is taken.
    Set<String> sequences = NextValueFunction.calledBy(StatementShape.of(table.sql()));
    for (String sequence : Objects.requireNonNullElse(sequences, Set.<String>of())) {
      if (schema.table(sequence) == null) {
        warn(use, "no such sequence: " + sequence);
      }
    }
  }

  /** Whether a table has an expression of the user's that is more than a constant. */
  private static boolean computes(TableModel table) {
    return table.clauses().stream()
        .anyMatch(clause ->
            clause.rule() instanceof Constraint.Default given
                ? given.value().form() == Expression.Form.GROUP
                : clause.rule() instanceof Constraint.Generated
                    || (clause.rule() instanceof Constraint.Check
                        && !TypeCheck.isTypeCheck(table.text(clause.span()))));
  }

  /** Tries a default that belongs to no table. Other errors depend on where it is used. */
  private void defaultOf(String owner, String value) throws StatementException, SQLException {
    StatementCompiler compiler = schema.newCompiler();
    try {
      compiler.analyze("SELECT " + value);
    } catch (StatementException e) {
      rethrowIfGivenUp(e);
      if (e.error().sqlState().equals(SqlState.UNDEFINED_FUNCTION.code())) {
        warn("the default of " + owner, e.error().message());
      }
    }
  }

  /** Tries a write of one row that fires a trigger, given the columns of its UPDATE OF. */
  private void write(String name, Event event, List<String> columns)
      throws StatementException, SQLException {
    StatementCompiler compiler = schema.newCompiler();
    CatalogTable table = compiler.mode().catalog().table(name);
    switch (event) {
      case INSERT -> attempt("an INSERT into " + name, () -> compiler.analyze(insertInto(name)));
      case UPDATE -> {
        String update = table == null ? null : update(table, columns);
        if (update != null) {
          attempt("an UPDATE of " + name, () -> compiler.analyze(update));
        }
      }
      case DELETE ->
          attempt(
              "a DELETE from " + name,
              () -> {
                new TriggerFolding(compiler.mode().catalog(), new Expansion(compiler))
                    .checkDeletion(name);
                compiler.analyze("DELETE FROM " + Words.name(name));
              });
    }
  }

  private static String insertInto(String table) {
    return "INSERT INTO " + Words.name(table) + " DEFAULT VALUES";
  }

  /** Sets the last of the columns that can be set, which is rarely a key. Null if there is none. */
  private static String update(CatalogTable table, List<String> columns) {
    List<CatalogTable.Column> settable =
        (columns.isEmpty() ? table.columns().stream() : columns.stream().map(table::column))
            .filter(column -> column != null && table.insertable().contains(column))
            .toList();
    if (settable.isEmpty()) {
      return null;
    }
    String oneRow =
        table.columns().stream()
            .filter(column -> column.primaryKey() > 0)
            .map(key -> " AND " + Words.name(key.name()) + " = NULL")
            .collect(Collectors.joining());
    return "UPDATE %s SET %2$s = %2$s WHERE TRUE%3$s"
        .formatted(
            Words.name(table.name()), Words.name(settable.get(settable.size() - 1).name()), oneRow);
  }

  private void attempt(String description, Use use) throws StatementException, SQLException {
    try {
      use.compile();
    } catch (StatementException e) {
      rethrowIfGivenUp(e);
      // A materialized view may be populated later.
      if (!e.error().sqlState().equals(SqlState.NOT_IN_PREREQUISITE_STATE.code())) {
        warn(description, e.error().message());
      }
    }
  }

  private void warn(String use, String cause) {
    warnings.add(use + " will fail: " + cause.lines().findFirst().orElse(""));
  }

  private static void rethrowIfGivenUp(StatementException e) throws StatementException {
    if (e.isGivenUp()) {
      throw e;
    }
  }
}
