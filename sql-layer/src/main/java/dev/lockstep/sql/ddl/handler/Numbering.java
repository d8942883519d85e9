package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.catalog.TableEditor;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.ddl.dependency.SchemaPatch;
import dev.lockstep.sql.ddl.plan.IdentityColumn;
import dev.lockstep.sql.ddl.plan.SequenceCalls;
import dev.lockstep.sql.ddl.plan.Sequences;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.SequenceOption;
import dev.lockstep.sql.text.SourceText;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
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
  Numbering(SchemaPatch patch, Definer steps) {
    this.patch = patch;
    this.sequences = new SequenceChanges(patch, steps);
    this.steps = steps;
  }

  private Catalog catalog() throws StatementException, SQLException {
    return new Catalog(patch.workspace().schema());
  }

  /**
   * Carries out any definition.
   *
   * @param plain carries out a definition without regard to sequences
   */
  void define(String sql, Definition tree, Definer plain) throws StatementException, SQLException {
    if (SqlNames.lower(sql).contains("next")) {
      for (String name : SequenceCalls.usedBy(new ParsedStatement(sql, tree), catalog())) {
        sequences.requireTable(name);
      }
    }
    if (tree instanceof Definition.CreateSequence create) {
      sequences.create(sql, create);
    } else if (tree instanceof Definition.AlterSequence alter) {
      sequences.alter(sql, alter);
    } else if (tree instanceof Definition.RenameSequence rename) {
      String name = rename.name().name();
      if (rename.ifExists() && catalog().sequences().find(name) == null) {
        patch.doNothing();
      } else {
        sequences.rename(Sequences.require(name, catalog()), rename.newName());
      }
    } else if (tree instanceof Definition.Drop drop
        && drop.kind() == Definition.ObjectKind.SEQUENCE) {
      for (ObjectName name : drop.names()) {
        sequences.drop(sql, drop, name);
      }
    } else if (tree instanceof Definition.Drop drop && drop.kind() == Definition.ObjectKind.TABLE) {
      List<Sequence> owned = new ArrayList<>();
      for (ObjectName name : drop.names()) {
        owned.addAll(ownedBy(name.name()));
      }
      plain.define(sql);
      sequences.dropOrphans(owned);
    } else if (tree instanceof Definition.AlterTable alter && alter.actions().size() == 1) {
      alter(sql, alter, plain);
    } else {
      plain.define(sql);
    }
  }

  private List<Sequence> ownedBy(String table) throws StatementException, SQLException {
    return catalog().sequencesAround(table).ownedBy(table);
  }

  private void alter(String sql, Definition.AlterTable alter, Definer plain)
      throws StatementException, SQLException {
    String name = alter.name().name();
    Alteration action = alter.actions().get(0);
    StoredDefinition table = catalog().definition(name);
    SourceText text = new SourceText(sql);
    if (action instanceof Alteration.RenameTable rename
        && (table == null || SequenceUpdate.isSequence(table.sql()))
        && catalog().sequences().find(name) != null) {
      sequences.rename(Sequences.require(name, catalog()), rename.newName());
    } else if (table == null && alter.ifExists()) {
      plain.define(sql);
    } else if (action instanceof Alteration.AddIdentity add) {
      addIdentity(name, add);
    } else if (action instanceof Alteration.RestartIdentity restart) {
      steps.define(
          "ALTER SEQUENCE "
              + Words.name(identity(name, restart.column(), true).name())
              + spelled(List.of(restart.restart())));
    } else if (action instanceof Alteration.DropIdentity drop) {
      Sequence identity = identity(name, drop.column(), !drop.ifExists());
      if (identity == null) {
        patch.doNothing();
      } else {
        steps.define("DROP SEQUENCE " + Words.name(identity.name()) + " CASCADE");
      }
    } else if (table == null) {
      plain.define(sql);
    } else if (action instanceof Alteration.AddColumn add
        && IdentityColumn.isIdentity(text, add.column(), true)
        && catalog().table(name).column(add.column().name()) == null) {
      addColumn(text, table.name(), add.column());
    } else if (action instanceof Alteration.AddConstraint add
        && add.constraint().rule() instanceof Constraint.PrimaryKey key
        && hasImpliedKey(table)) {
      replaceKey(text, table, add.constraint(), key);
    } else {
      List<Sequence> owned = action instanceof Alteration.DropColumn ? ownedBy(name) : List.of();
      prepareCounter(TableModel.of(table.sql()), action);
      plain.define(sql);
      sequences.dropOrphans(owned);
    }
  }

  /** Lets a table's counter survive a change to the names or the key that it depends on. */
  private void prepareCounter(TableModel table, Alteration action)
      throws StatementException, SQLException {
    // An import renames its tables at the end, and their counters must follow.
    if (!table.hasAutoincrement() || table.name().startsWith(GeneratedNames.IMPORT_PREFIX)) {
      return;
    }
    String key = table.rowidAlias();
    if (action instanceof Alteration.RenameTable
        || (action instanceof Alteration.RenameColumn rename
            && SqlNames.same(key, rename.column()))) {
      sequences.note(identity(table.name(), key, true).name(), table.name(), key);
    } else if ((action instanceof Alteration.SetDefault set && SqlNames.same(key, set.column()))
        || (action instanceof Alteration.DropConstraint drop && isPrimaryKey(table, drop.name()))) {
      sequences.requireTable(catalog().sequences().counterOf(table.name()).name());
    }
  }

  private static boolean isPrimaryKey(TableModel table, String constraint) {
    TableModel.Clause key = table.clauses(TableModel.Kind.PRIMARY_KEY).get(0);
    return constraint == null
        || key.equals(table.constraint(constraint))
        || key.equals(table.unnamedKey(constraint));
  }

  private Sequence identity(String table, String column, boolean isRequired)
      throws StatementException, SQLException {
    Sequences.requireColumn(table, column, catalog());
    Sequence owned = catalog().sequencesAround(table).ownedBy(table, column);
    if (owned == null && isRequired) {
      throw Refusal.of(
          SqlState.NOT_IN_PREREQUISITE_STATE, table + "." + column + " is not an identity column");
    }
    return owned;
  }

  private void addIdentity(String table, Alteration.AddIdentity add)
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

  private void addColumn(SourceText text, String table, Definition.Column column)
      throws StatementException, SQLException {
    String sequence = createSequence(table, column.name(), IdentityColumn.identityOf(column));
    steps.define(text.replace(column.span(), IdentityColumn.withDefault(text, column, sequence)));
  }

  private String createSequence(String table, String column, Constraint.Identity identity)
      throws StatementException, SQLException {
    String name = IdentityColumn.sequenceName(table, column, identity, catalog());
    steps.define("CREATE SEQUENCE " + SqlNames.quoted(name) + spelled(identity.options()));
    return name;
  }

  private static String spelled(List<SequenceOption> options) {
    return options.stream()
        .map(
            option ->
                " "
                    + option.kind().name().replace('_', ' ')
                    + " "
                    + Objects.toString(option.value(), ""))
        .collect(Collectors.joining());
  }

  /** Whether a serial column is the primary key only because the table was written without one. */
  private boolean hasImpliedKey(StoredDefinition table) throws StatementException, SQLException {
    String written = patch.texts().find(table);
    return written != null
        && TableModel.of(table.sql()).hasAutoincrement()
        && TableModel.parse(written, Dialect.EXTENDED)
            .clauses(TableModel.Kind.PRIMARY_KEY)
            .isEmpty();
  }

  private void replaceKey(
      SourceText text, StoredDefinition table, Constraint added, Constraint.PrimaryKey key)
      throws StatementException, SQLException {
    TableModel model = TableModel.of(table.sql());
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
