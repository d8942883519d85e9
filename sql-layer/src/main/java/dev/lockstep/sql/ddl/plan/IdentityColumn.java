package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Clause;
import dev.lockstep.sql.legacy.schema.SequenceNotes;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Clause.SequenceName;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.SequenceOption;
import dev.lockstep.sql.syntax.TypeName;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Translates {@code GENERATED … AS IDENTITY} in CREATE TABLE to {@code INTEGER PRIMARY KEY
 * AUTOINCREMENT}. A column that AUTOINCREMENT cannot number, such as one that starts below 1 or is
 * not the primary key, takes its default from a sequence instead. The standard mode treats SERIAL,
 * AUTO_INCREMENT and IDENTITY alike; in SQLite's mode they are words of a type.
 */
public final class IdentityColumn {
  private static final Set<String> SERIAL_TYPES =
      Set.of("SERIAL", "BIGSERIAL", "SMALLSERIAL", "SERIAL2", "SERIAL4", "SERIAL8");

  private final TableModel table;
  private final SourceText text;
  private final Definition.Column column;
  private final EditedText edited;

  private IdentityColumn(TableModel table, Definition.Column column) {
    this.table = table;
    this.text = table.source();
    this.column = column;
    this.edited = new EditedText(table.sql());
  }

  /** Returns the statements that create the table, which need not have an identity column. */
  static List<String> translate(TableModel table, Catalog catalog)
      throws UntranslatableException, StatementException, SQLException {
    List<Definition.Column> numbered =
        table.columns().stream()
            .filter(column -> isIdentity(table.source(), column, catalog.convertsValues()))
            .toList();
    if (numbered.isEmpty()) {
      return List.of(table.sql());
    } else if (numbered.size() > 1 && !catalog.convertsValues()) {
      throw new UntranslatableException("a second identity column; use a sequence as its default");
    }
    Definition.Column other =
        catalog.convertsValues()
            ? numbered.stream().filter(each -> !suitsCounter(table, each)).findFirst().orElse(null)
            : null;
    List<String> statements =
        other == null
            ? new IdentityColumn(table, numbered.get(0)).statements(catalog)
            : new IdentityColumn(table, other).withOwnSequence(catalog);
    // If IF NOT EXISTS finds a table, the later statements must not change that table's counter.
    return table.tree().head().ifNotExists() && catalog.isUsed(table.name())
        ? statements.subList(0, 1)
        : statements;
  }

  public static boolean isIdentity(SourceText text, Definition.Column column, boolean standard) {
    return (standard && isSerial(text, column.type()))
        || column.constraints().stream()
            .filter(each -> each.rule() instanceof Constraint.Identity)
            .anyMatch(each -> standard || !isTypeWord(text, each));
  }

  /** Whether this is AUTO_INCREMENT or IDENTITY, which SQLite reads as a part of the type. */
  static boolean isTypeWord(SourceText text, Constraint constraint) {
    return constraint.rule() instanceof Constraint.Identity
        && constraint.name() == null
        && !SqlNames.same("GENERATED", text.of(text.firstToken(constraint.span())));
  }

  private static boolean isSerial(SourceText text, TypeName type) {
    return SERIAL_TYPES.contains(SqlNames.upper(text.of(text.firstToken(type.span()))));
  }

  private static boolean suitsCounter(TableModel table, Definition.Column column) {
    List<Clause> keys = table.clauses(TableModel.Kind.PRIMARY_KEY);
    return !keys.isEmpty()
        && keys.get(0).columns().size() == 1
        && keys.get(0).covers(column.name())
        && !SequenceOptions.setEnd(identityOf(column).options())
        && identityOf(column).options().stream()
            .noneMatch(option ->
                option.kind() == SequenceOption.Kind.INCREMENT && !"1".equals(option.value()));
  }

  /** Returns a column's identity clause, or the one that its serial type stands for. */
  public static Constraint.Identity identityOf(Definition.Column column) {
    for (Constraint each : column.constraints()) {
      if (each.rule() instanceof Constraint.Identity identity) {
        return identity;
      }
    }
    return new Constraint.Identity(Constraint.Generation.BY_DEFAULT, List.of(), List.of());
  }

  /** Returns the name for the sequence of a new identity column. */
  public static String sequenceName(
      String table, String column, Constraint.Identity identity, Catalog catalog)
      throws SQLException {
    for (var clause : identity.clauses()) {
      if (clause instanceof SequenceName given) {
        return given.name().name();
      }
    }
    return catalog.unusedName(catalog.sequencesAround(table).unusedName(table, column));
  }

  /** Returns the definition of an ordinary column that the sequence numbers in its place. */
  public static String withDefault(SourceText text, Definition.Column column, String sequence)
      throws StatementException {
    ColumnType type =
        column.type().text().isEmpty() ? ColumnType.BIGINT : ColumnType.of(column.type().text());
    if (type.kind() != ColumnType.Kind.INTEGER) {
      throw Refusal.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "the identity column " + column.name() + " needs an integer type");
    }
    return "%s %s%s NOT NULL DEFAULT (nextval(%s))%s"
        .formatted(
            text.of(text.firstToken(column.span())),
            SequenceNotes.owning(sequence),
            // SQLite ignores the default of a primary key that is declared INTEGER.
            type.equals(ColumnType.INTEGER) ? "INT" : type.sql(),
            Sequence.literal(sequence),
            column.constraints().stream()
                .filter(each ->
                    !(each.rule() instanceof Constraint.Identity
                        || each.rule() instanceof Constraint.Nullable))
                .map(each -> " " + text.of(each.span()))
                .collect(Collectors.joining()));
  }

  private List<String> withOwnSequence(Catalog catalog)
      throws UntranslatableException, StatementException, SQLException {
    Constraint.Identity identity = identityOf(column);
    String sequence = sequenceName(table.name(), column.name(), identity, catalog);
    String rest = text.replace(column.span(), withDefault(text, column, sequence));
    List<String> statements =
        new ArrayList<>(translate(TableModel.parse(rest, Dialect.EXTENDED), catalog));
    statements.addAll(
        Sequences.statements(
            SqlNames.quoted(sequence),
            false,
            SequenceOptions.of(identity.options(), catalog),
            catalog));
    return statements;
  }

  /** Returns the note on the counter's name, which is empty for the usual name. */
  private String counterNote(Catalog catalog) throws SQLException {
    String usual = GeneratedNames.of(table.name(), List.of(column.name()), "seq", 0);
    String name =
        catalog.convertsValues() && !catalog.isUsed(table.name())
            ? sequenceName(table.name(), column.name(), identityOf(column), catalog)
            : usual;
    return name.equals(usual) ? "" : SequenceNotes.owning(name);
  }

  private List<String> statements(Catalog catalog) throws UntranslatableException, SQLException {
    SequenceOptions options = SequenceOptions.of(removeIdentityClause(), catalog);
    if (options.increment() != 1) {
      throw new UntranslatableException("an identity column that does not count by one");
    }
    Clause key = primaryKey();
    if (options.start() < 1) {
      return withSequence(options, key == null ? " PRIMARY KEY" : "", catalog);
    }
    declare(
        counterNote(catalog)
            + (catalog.convertsValues() ? SequenceNotes.starting(options.start()) : "")
            + (key == null ? "INTEGER PRIMARY KEY AUTOINCREMENT" : "INTEGER"));
    if (key != null && !table.hasAutoincrement()) {
      List<Expression> sortKeys = ((Constraint.PrimaryKey) key.rule()).sortKeys();
      Span end = text.lastToken(sortKeys.isEmpty() ? key.span() : sortKeys.get(0).span());
      edited.replace(end, text.of(end) + " AUTOINCREMENT");
    }
    return options.start() == 1
        ? List.of(edited.current())
        : List.of(edited.current(), beginsWith(options.start(), table.name()));
  }

  /** Removes the column's identity clause, if it has one, and returns the clause's options. */
  private List<SequenceOption> removeIdentityClause() {
    List<SequenceOption> options = new ArrayList<>();
    for (Clause clause : table.clauses()) {
      if (clause.rule() instanceof Constraint.Identity identity && clause.covers(column.name())) {
        edited.replace(text.withLeadingSpace(table.ruleSpan(clause)), "");
        options.addAll(identity.options());
      }
    }
    return options;
  }

  /**
   * Returns the statements that create the table and a sequence that supplies the identity column's
   * default. The column is declared BIGINT, because SQLite ignores the default of an INTEGER
   * PRIMARY KEY.
   */
  private List<String> withSequence(SequenceOptions options, String key, Catalog catalog)
      throws UntranslatableException, SQLException {
    String name = sequenceName(table.name(), column.name(), identityOf(column), catalog);
    String sequence = Words.name(name);
    declare(
        (catalog.convertsValues() ? SequenceNotes.owning(name) : "")
            + "BIGINT NOT NULL DEFAULT (nextval("
            + Words.string(sequence)
            + "))"
            + key);
    List<String> statements = new ArrayList<>(List.of(edited.current()));
    statements.addAll(Sequences.statements(sequence, true, options, catalog));
    return statements;
  }

  /** Puts a declaration in place of the column's type. */
  private void declare(String declaration) throws UntranslatableException {
    TypeName type = column.type();
    if (isSerial(text, type) && !SERIAL_TYPES.contains(SqlNames.upper(type.text()))) {
      throw new UntranslatableException("the type " + type.text());
    }
    Span name = text.firstToken(column.span());
    edited.replace(
        type.text().isEmpty() ? name : name.through(type.span()),
        text.of(name) + " " + declaration);
  }

  /** Returns the table's primary key, which must consist of the column, or null if it has none. */
  private Clause primaryKey() throws UntranslatableException {
    List<Clause> keys = table.clauses(TableModel.Kind.PRIMARY_KEY);
    if (keys.isEmpty()) {
      return null;
    } else if (keys.get(0).columns().size() > 1 || !keys.get(0).covers(column.name())) {
      throw new UntranslatableException(
          "an identity column in a table with another primary key; use a sequence as its default");
    }
    return keys.get(0);
  }

  /** Returns the statement that initializes the table's AUTOINCREMENT counter. */
  private static String beginsWith(long start, String table) {
    String name = Words.string(table);
    return "INSERT INTO sqlite_sequence (name, seq) SELECT "
        + name
        + ", "
        + (start - 1)
        + " WHERE NOT EXISTS (SELECT 1 FROM sqlite_sequence WHERE name = "
        + name
        + ")";
  }
}
