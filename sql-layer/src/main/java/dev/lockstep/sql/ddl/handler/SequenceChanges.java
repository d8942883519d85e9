package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.catalog.SequenceNames;
import dev.lockstep.sql.ddl.dependency.SchemaPatch;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.ddl.mode.Dependents;
import dev.lockstep.sql.ddl.plan.SequenceCalls;
import dev.lockstep.sql.ddl.plan.SequenceOptions;
import dev.lockstep.sql.ddl.source.TableText;
import dev.lockstep.sql.legacy.schema.SequenceNotes;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Clause;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.SequenceOption;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Carries out the statements on sequences that also concern the definitions of other objects. */
final class SequenceChanges {
  private final Workspace workspace;
  private final SchemaPatch patch;
  private final Definer steps;

  SequenceChanges(SchemaPatch patch, Definer steps) {
    this.workspace = patch.workspace();
    this.patch = patch;
    this.steps = steps;
  }

  private Catalog catalog() throws StatementException, SQLException {
    return workspace.catalog();
  }

  /** Gives a table to each sequence from which a definition's expressions take values. */
  void prepareCalls(String sql, Definition definition) throws StatementException, SQLException {
    if (SqlNames.lower(sql).contains("next")) {
      for (String name : SequenceCalls.usedBy(new ParsedStatement(sql, definition), catalog())) {
        requireTable(name);
      }
    }
  }

  List<Sequence> ownedBy(String table) throws StatementException, SQLException {
    return catalog().sequencesAround(table).ownedBy(table);
  }

  /** Whether a name is that of a sequence, and not of an ordinary table. */
  boolean isSequence(String name) throws StatementException, SQLException {
    StoredDefinition table = catalog().definition(name);
    return (table == null || SequenceUpdate.isSequence(table.sql()))
        && catalog().sequences().find(name) != null;
  }

  void create(String sql, Definition.CreateSequence create)
      throws StatementException, SQLException {
    String name = create.head().name().name();
    if (create.head().ifNotExists()) {
      requireTable(name);
    }
    boolean isNew = !catalog().isUsed(name);
    workspace.add(workspace.compile(sql));
    if (isNew) {
      setOwner(name, create.clauses());
    }
  }

  void alter(String sql, Definition.AlterSequence alter) throws StatementException, SQLException {
    String name = alter.name().name();
    if (alter.ifExists() && !catalog().isUsed(name) && catalog().sequences().find(name) == null) {
      workspace.add(workspace.compile(sql));
      return;
    }
    if (!alter.options().stream().allMatch(SequenceChanges::suitsCounter)
        || SequenceOptions.setEnd(alter.options())) {
      requireTable(name);
    }
    if (!alter.options().isEmpty()) {
      setOptions(SequenceNames.require(name, catalog()), alter.options());
    }
    workspace.add(workspace.compile(sql));
    setOwner(name, alter.clauses());
  }

  /** AUTOINCREMENT counts by one, and gives only positive numbers. */
  private static boolean suitsCounter(SequenceOption option) {
    return option.value() == null
        || switch (option.kind()) {
          case INCREMENT -> option.value().equals("1");
          case START, RESTART -> option.value().matches("0*[1-9]\\d*");
          default -> true;
        };
  }

  /** Records the start and the limits. The planner then changes the sequence's row. */
  private void setOptions(Sequence sequence, List<SequenceOption> options)
      throws StatementException, SQLException {
    for (SequenceOption option : options) {
      if (option.kind() == SequenceOption.Kind.START
          && (option.value() == null || !option.value().matches("-?\\d{1,18}"))) {
        throw Refusal.of(
            SqlState.INVALID_PARAMETER_VALUE, "START needs a whole number of at most 18 digits");
      }
    }
    SequenceOptions changed;
    try {
      changed = SequenceOptions.of(options, sequence, catalog());
    } catch (UntranslatableException e) {
      throw e.asRefusal();
    }
    if (changed.start() == sequence.start() && changed.limits().equals(sequence.limits())) {
      return;
    }
    StoredDefinition table =
        catalog().definition(sequence.isCounter() ? sequence.table() : sequence.name());
    if (sequence.isCounter()) {
      String plain = table.sql().replace(SequenceNotes.starting(sequence.start()), "");
      patch.set(table, withNote(plain, sequence.column(), SequenceNotes.starting(changed.start())));
    } else {
      new LimitTriggers(workspace).drop(sequence.name());
      patch.set(table, SequenceNotes.replacedIn(table.sql(), changed.start(), changed.limits()));
    }
  }

  private void setOwner(String name, List<Clause> clauses) throws StatementException, SQLException {
    for (Clause clause : clauses) {
      if (clause instanceof Clause.OwnedBy owner) {
        setOwner(name, owner.table() == null ? null : owner.table().name(), owner.column());
      }
    }
  }

  /** Gives a sequence to a column, or to none if the table is null. */
  void setOwner(String name, String table, String column) throws StatementException, SQLException {
    Sequence sequence = SequenceNames.require(name, catalog());
    if (table != null && sequence.isOwnedBy(table) && SqlNames.same(column, sequence.column())) {
      return;
    }
    requireTable(name);
    disown(sequence);
    if (table != null) {
      SequenceNames.requireColumn(table, column, catalog());
      note(sequence.name(), table, column);
    }
  }

  private void disown(Sequence sequence) throws StatementException, SQLException {
    if (sequence.table() != null) {
      UnaryOperator<String> edit = sql -> sql.replace(SequenceNotes.owning(sequence.name()), "");
      patch.editAll(edit, edit);
    }
  }

  /** Notes in a column's definition that it owns the sequence of this name. */
  void note(String sequence, String table, String column) throws StatementException, SQLException {
    StoredDefinition owner = catalog().definition(table);
    patch.set(owner, withNote(owner.sql(), column, SequenceNotes.owning(sequence)));
  }

  private static String withNote(String table, String column, String note)
      throws StatementException {
    Span declaration = TableText.declaration(TableText.stored(table).column(column));
    return table.contains(note)
        ? table
        : new StringBuilder(table).insert(declaration.start(), note).toString();
  }

  /**
   * Turns a sequence that is a table's counter into a table of its own, which then supplies the
   * column's default. This rebuilds the numbered table. Does nothing for any other name.
   */
  void requireTable(String name) throws StatementException, SQLException {
    Sequence counter = SequenceNames.counter(name, catalog());
    if (counter == null) {
      return;
    }
    String sequence = SqlNames.quoted(counter.name());
    workspace.add(
        workspace.compile("CREATE SEQUENCE " + sequence + " START WITH " + counter.start()));
    workspace.addVerbatim(
        "UPDATE %s SET next_val = %s + 1".formatted(sequence, CounterUpdate.last(counter.table())));
    workspace.addVerbatim(
        "DELETE FROM %s WHERE name = %s"
            .formatted(CounterUpdate.TABLE, Words.string(counter.table())));
    StoredDefinition table = catalog().definition(counter.table());
    Words words = Words.of(table.sql());
    String plain = words.replaceEach(i -> words.are(i, "AUTOINCREMENT") ? "" : null);
    patch.merge(table, withNote(plain, counter.column(), SequenceNotes.owning(counter.name())));
    steps.define(
        alterColumn(counter.table(), counter.column()) + " SET DEFAULT " + counter.nextValue());
  }

  static String alterColumn(String table, String column) {
    return "ALTER TABLE " + SqlNames.quoted(table) + " ALTER COLUMN " + SqlNames.quoted(column);
  }

  void rename(Definition.RenameSequence rename) throws StatementException, SQLException {
    String name = rename.name().name();
    if (rename.ifExists() && catalog().sequences().find(name) == null) {
      patch.doNothing();
    } else {
      rename(SequenceNames.require(name, catalog()), rename.newName());
    }
  }

  /** Renames a sequence, also in the calls of {@code nextval()} in other definitions. */
  void rename(Sequence sequence, String newName) throws StatementException, SQLException {
    Sequence namesake = catalog().sequences().find(newName);
    if (catalog().isUsed(newName) || (sequence.isCounter() && namesake != null)) {
      throw Refusal.of(SqlState.DUPLICATE_TABLE, "there is already an object named " + newName);
    }
    if (!sequence.isCounter()) {
      workspace.add(
          workspace.compile(
              "ALTER TABLE %s RENAME TO %s"
                  .formatted(Words.name(sequence.name()), Words.name(newName))));
      workspace.catalogChanges().rename(ObjectId.ofRelation(sequence.name()), newName);
      UnaryOperator<String> edit = sql -> withCallsRenamed(sql, sequence.name(), newName);
      patch.editAll(edit, edit);
    }
    if (sequence.table() != null) {
      disown(sequence);
      note(newName, sequence.table(), sequence.column());
    }
  }

  private static String withCallsRenamed(String sql, String name, String newName) {
    Words words = Words.of(sql);
    return words.replaceEach(i -> {
      if (!names(words, i, name)) {
        return null;
      }
      return words.is(i, SqlToken.Type.STRING)
          ? Sequence.literal(newName)
          : SqlNames.quoted(newName);
    });
  }

  private static boolean names(Words words, int i, String sequence) {
    return i >= 2
        && (words.are(i - 2, "VALUE", "FOR")
            || (words.are(i - 2, "NEXTVAL")
                && words.isSymbol(i - 1, '(')
                && words.is(i, SqlToken.Type.STRING)))
        && SqlNames.same(sequence, NextValueFunction.sequence(words.unquoted(i)));
  }

  /** Whether some SQL takes values from a sequence. */
  static boolean uses(String sql, String sequence) {
    Words words = Words.of(SqlNames.lower(sql).contains(NextValueFunction.NAME) ? sql : "");
    return IntStream.range(0, words.size()).anyMatch(i -> names(words, i, sequence));
  }

  /** Drops a sequence, and with CASCADE the defaults that use it. */
  void drop(String sql, Definition.Drop drop, ObjectName object)
      throws StatementException, SQLException {
    String name = object.name();
    if (drop.behavior() == Definition.DropBehavior.CASCADE) {
      requireTable(name);
      dropDefaults(name);
    }
    Sequence sequence = catalog().sequences().find(name);
    if (sequence != null && sequence.isCounter() && !drop.ifExists()) {
      throw Dependents.refusal(
          "drop sequence " + name, "the default of " + sequence.table() + "." + sequence.column());
    }
    workspace.add(
        workspace.compile(
            "DROP SEQUENCE " + (drop.ifExists() ? "IF EXISTS " : "") + object.span().in(sql)));
    patch.texts().prune();
    if (sequence != null && !sequence.isCounter()) {
      disown(sequence);
    }
  }

  private void dropDefaults(String sequence) throws StatementException, SQLException {
    for (StoredDefinition table : workspace.objects()) {
      if (table.type().equals("table") && uses(table.sql(), sequence)) {
        for (CatalogTable.Column column : catalog().columnsOf(table.name())) {
          if (column.defaultText() != null && uses(column.defaultText(), sequence)) {
            steps.define(alterColumn(table.name(), column.name()) + " DROP DEFAULT");
          }
        }
      }
    }
  }

  /** Drops those of the sequences that have lost their owner, unless something still uses them. */
  void dropOrphans(List<Sequence> owned) throws StatementException, SQLException {
    for (Sequence sequence : owned) {
      String note = SequenceNotes.owning(sequence.name());
      if (!sequence.isCounter()
          && workspace.objects().stream()
              .noneMatch(
                  object -> object.sql().contains(note) || uses(object.sql(), sequence.name()))) {
        workspace.addVerbatim("DROP TABLE IF EXISTS " + Words.name(sequence.name()));
      }
    }
  }
}
