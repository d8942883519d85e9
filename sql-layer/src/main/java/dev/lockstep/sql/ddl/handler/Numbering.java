package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.ConstraintNames;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.catalog.SequenceNames;
import dev.lockstep.sql.catalog.TableEditor;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.ddl.dependency.SchemaPatch;
import dev.lockstep.sql.ddl.plan.IdentityColumn;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.SequenceOption;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Keeps columns and their sequences together while a definition changes one of them. */
final class Numbering {
  private final SchemaPatch patch;
  private final SequenceChanges sequences;
  private final Definer steps;

  /**
   * Begins a request.
   *
   * @param steps takes the further definitions that one consists of
   */
  Numbering(SchemaPatch patch, SequenceChanges sequences, Definer steps) {
    this.patch = patch;
    this.sequences = sequences;
    this.steps = steps;
  }

  private Catalog catalog() throws StatementException, SQLException {
    return patch.workspace().catalog();
  }

  void restart(String table, Alteration.RestartIdentity restart)
      throws StatementException, SQLException {
    steps.define(
        "ALTER SEQUENCE "
            + Words.name(identity(table, restart.column(), true).name())
            + spelled(List.of(restart.restart())));
  }

  void dropIdentity(String table, Alteration.DropIdentity drop)
      throws StatementException, SQLException {
    Sequence identity = identity(table, drop.column(), !drop.ifExists());
    if (identity == null) {
      patch.doNothing();
    } else {
      steps.define("DROP SEQUENCE " + Words.name(identity.name()) + " CASCADE");
    }
  }

  /** Lets a counter keep its name when a column is renamed, or the table if the column is null. */
  void beforeRename(String name, String column) throws StatementException, SQLException {
    TableModel table = withCounter(name);
    if (table != null && (column == null || SqlNames.same(table.rowidAlias(), column))) {
      String key = table.rowidAlias();
      sequences.note(identity(table.name(), key, true).name(), table.name(), key);
    }
  }

  /** Lets a counter survive as a sequence when its column gets another default. */
  void beforeSetDefault(String name, String column) throws StatementException, SQLException {
    TableModel table = withCounter(name);
    if (table != null && SqlNames.same(table.rowidAlias(), column)) {
      sequences.requireTable(catalog().sequences().counterOf(table.name()).name());
    }
  }

  /** Lets a counter survive as a sequence when the primary key is dropped. */
  void beforeDropConstraint(String name, String constraint)
      throws StatementException, SQLException {
    TableModel table = withCounter(name);
    if (table != null && isPrimaryKey(table, constraint)) {
      sequences.requireTable(catalog().sequences().counterOf(table.name()).name());
    }
  }

  /** Returns the table of this name if it has a counter to take care of, and else null. */
  private TableModel withCounter(String name) throws StatementException, SQLException {
    TableModel table = catalog().storedTable(name);
    // An import renames its tables at the end, and their counters must follow.
    return table != null
            && table.hasAutoincrement()
            && !table.name().startsWith(GeneratedNames.IMPORT_PREFIX)
        ? table
        : null;
  }

  private static boolean isPrimaryKey(TableModel table, String constraint) {
    TableModel.Clause key = table.clauses(TableModel.Kind.PRIMARY_KEY).get(0);
    return constraint == null
        || key.equals(new ConstraintNames(table).find(constraint))
        || key.equals(table.unnamedKey(constraint));
  }

  private Sequence identity(String table, String column, boolean isRequired)
      throws StatementException, SQLException {
    SequenceNames.requireColumn(table, column, catalog());
    Sequence owned = catalog().sequencesAround(table).ownedBy(table, column);
    if (owned == null && isRequired) {
      throw Refusal.of(
          SqlState.NOT_IN_PREREQUISITE_STATE, table + "." + column + " is not an identity column");
    }
    return owned;
  }

  void addIdentity(String table, Alteration.AddIdentity add)
      throws StatementException, SQLException {
    Sequence owned = identity(table, add.column(), false);
    if ((owned != null && owned.isCounter())
        || catalog().table(table).column(add.column()).defaultText() != null) {
      throw Refusal.of(
          SqlState.NOT_IN_PREREQUISITE_STATE,
          table + "." + add.column() + " already has a default");
    }
    String sequence = createSequence(table, add.column(), add.identity());
    steps.define(
        SequenceChanges.alterColumn(table, add.column())
            + " SET DEFAULT nextval("
            + Sequence.literal(sequence)
            + ")");
    sequences.note(sequence, table, add.column());
  }

  /** Adds a numbered column with its sequence. Returns false for any other column. */
  boolean addColumn(SourceText text, String name, Definition.Column column)
      throws StatementException, SQLException {
    StoredDefinition table =
        IdentityColumn.isIdentity(text, column, true) ? catalog().definition(name) : null;
    if (table == null || catalog().table(name).column(column.name()) != null) {
      return false;
    }
    String sequence =
        createSequence(table.name(), column.name(), IdentityColumn.identityOf(column));
    steps.define(text.replace(column.span(), IdentityColumn.withDefault(text, column, sequence)));
    return true;
  }

  private String createSequence(String table, String column, Constraint.Identity identity)
      throws StatementException, SQLException {
    String name = IdentityColumn.sequenceName(table, column, identity, catalog());
    steps.define("CREATE SEQUENCE " + SqlNames.quoted(name) + spelled(identity.options()));
    return name;
  }

  private static String spelled(List<SequenceOption> options) {
    return options.stream()
        .map(option ->
            " "
                + option.kind().name().replace('_', ' ')
                + " "
                + Objects.toString(option.value(), ""))
        .collect(Collectors.joining());
  }

  /** Adds a primary key in place of an implied one. Returns false for any other constraint. */
  boolean replaceImpliedKey(SourceText text, String name, Constraint added)
      throws StatementException, SQLException {
    if (!(added.rule() instanceof Constraint.PrimaryKey key)) {
      return false;
    }
    StoredDefinition table = catalog().definition(name);
    if (table == null || !hasImpliedKey(table)) {
      return false;
    }
    replaceKey(text, table, added, key);
    return true;
  }

  /** Whether a serial column is the primary key only because the table was written without one. */
  private boolean hasImpliedKey(StoredDefinition table) throws StatementException, SQLException {
    SchemaObject object = patch.workspace().model().relation(table.name());
    ParsedStatement written = object.parsedWritten();
    return written != null
        && object.counterColumn() != null
        && new TableModel(new SourceText(written.sql()), (Definition.CreateTable) written.tree())
            .clauses(TableModel.Kind.PRIMARY_KEY)
            .isEmpty();
  }

  private void replaceKey(
      SourceText text, StoredDefinition table, Constraint added, Constraint.PrimaryKey key)
      throws StatementException, SQLException {
    TableModel model = catalog().storedTable(table.name());
    if (key.sortKeys().size() > 1
        || !SqlNames.same(model.rowidAlias(), key.sortKeys().get(0).operand(0).bare().name())) {
      steps.define("ALTER TABLE " + Words.name(table.name()) + " DROP PRIMARY KEY");
      steps.define(text.sql());
      return;
    }
    // The implied key is the wanted one, and needs only its name.
    String name = added.name() == null ? "" : "CONSTRAINT " + SqlNames.quoted(added.name()) + " ";
    String keyless =
        new TableEditor(model).without(model.clauses(TableModel.Kind.PRIMARY_KEY).get(0));
    patch.set(
        table,
        new TableEditor(TableModel.of(keyless))
            .withConstraint(
                name + "PRIMARY KEY (" + SqlNames.quoted(model.rowidAlias()) + " AUTOINCREMENT)"),
        new TableEditor(TableModel.parse(patch.texts().find(table), Dialect.EXTENDED))
            .withConstraint(text.of(added.span())));
  }
}
