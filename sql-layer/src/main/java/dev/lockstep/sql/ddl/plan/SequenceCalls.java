package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.runtime.function.CurrentValueFunctions;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.text.SourceText;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Translates PostgreSQL's functions on sequences in the standard mode. A sequence's name must be a
 * constant, because the translation depends on how the {@link Sequence} is stored.
 */
public final class SequenceCalls extends TreeWalker<RuntimeException> {
  private static final String SERIAL_SEQUENCE = "pg_get_serial_sequence";
  private static final Set<String> FUNCTIONS =
      Set.of("nextval", "setval", "currval", "lastval", SERIAL_SEQUENCE);
  private static final Set<String> STATE_COLUMNS = Set.of("last_value", "is_called");

  private final ParsedStatement statement;
  private final Catalog catalog;
  private final EditedText edited;

  /** The calls, with the inner ones first. */
  private final List<Expression> calls = new ArrayList<>();

  private final List<QueryTree.Output> unlabelled = new ArrayList<>();
  private final List<QueryTree.Join> sources = new ArrayList<>();
  private boolean readsState;

  private SequenceCalls(ParsedStatement statement, Catalog catalog) {
    this.statement = statement;
    this.catalog = catalog;
    this.edited = new EditedText(statement.sql());
    statement(statement.tree());
  }

  /** Returns the statement with no function on sequences but {@code nextval()} of a table. */
  public static String translate(ParsedStatement statement, Catalog catalog)
      throws StatementException, SQLException {
    return new SequenceCalls(statement, catalog).translated();
  }

  /** Returns the names of the sequences from which a statement takes values. */
  public static List<String> usedBy(ParsedStatement statement, Catalog catalog)
      throws StatementException, SQLException {
    List<String> names = new ArrayList<>();
    for (Expression call : new SequenceCalls(statement, catalog).calls) {
      Stream.ofNullable(takenBy(call, catalog)).forEach(names::add);
    }
    return names;
  }

  @Override
  public void expression(Expression node) {
    super.expression(node);
    if (isCall(node) || node.form() == Form.NEXT_VALUE) {
      calls.add(node);
    }
    readsState |= node.form() == Form.COLUMN && STATE_COLUMNS.contains(SqlNames.lower(node.name()));
  }

  private static boolean isCall(Expression node) {
    return node.form() == Form.CALL && FUNCTIONS.contains(node.name());
  }

  @Override
  protected void select(QueryTree.Select select) {
    super.select(select);
    for (QueryTree.Output output : select.outputs()) {
      if (!select.isValues()
          && output.alias() == null
          && isCall(output.expression())
          && !output.expression().isCallOf("nextval")) {
        unlabelled.add(output);
      }
    }
  }

  @Override
  protected void join(QueryTree.Join join) {
    sources.add(join);
    super.join(join);
  }

  private String translated() throws StatementException, SQLException {
    if (readsState) {
      for (QueryTree.Join source : sources) {
        showState(source);
      }
    }
    Expression setval = null;
    for (Expression call : calls) {
      if (call.form() == Form.NEXT_VALUE || call.isCallOf("nextval")) {
        nextValue(call);
      } else if (!call.isCallOf("setval")) {
        String value = call.isCallOf(SERIAL_SEQUENCE) ? serialSequence(call) : currentValue(call);
        boolean needsLabel =
            unlabelled.stream().anyMatch(output -> output.span().equals(call.span()));
        edited.replace(call.span(), value + (needsLabel ? " AS " + call.name() : ""));
      } else if (onlyOutput() != null && onlyOutput().expression().equals(call)) {
        setval = call;
      } else {
        throw Refusal.unsupported("setval() must be the only result of a SELECT").at(call.span());
      }
    }
    return setval == null ? edited.current() : setValue(setval);
  }

  private QueryTree.Output onlyOutput() {
    return statement.tree() instanceof StatementTree.Read read
            && read.query().selects().size() == 1
            && read.query().selects().get(0).outputs().size() == 1
        ? read.query().selects().get(0).outputs().get(0)
        : null;
  }

  /** Gives a sequence in FROM the columns that it has in PostgreSQL. */
  private void showState(QueryTree.Join join) throws SQLException {
    Sequence sequence =
        join.source() instanceof QueryTree.Named named && named.schema() == null
            ? catalog.sequences().find(named.name())
            : null;
    if (sequence == null || (sequence.isCounter() && catalog.isUsed(sequence.name()))) {
      return;
    }
    String name = Words.name(sequence.name());
    String state =
        sequence.isCounter()
            ? "(SELECT CAST(%s + 1 AS BIGINT) AS next_val, 1 AS increment_by)"
                .formatted(CounterUpdate.last(sequence.table()))
            : name;
    edited.replace(
        new SourceText(statement.sql()).firstToken(join.span()),
        "(SELECT *, next_val - iif(next_val = %1$s, 0, increment_by) AS last_value, next_val <> %1$s AS is_called FROM %2$s)%3$s"
            .formatted(sequence.start(), state, join.alias() == null ? " AS " + name : ""));
  }

  private void nextValue(Expression call) throws StatementException, SQLException {
    Sequence counter = counter(takenBy(call, catalog), catalog);
    if (counter == null || statement.tree() instanceof Definition) {
      return;
    } else if (isNewKey(call, counter)) {
      edited.replace(call.span(), "NULL");
    } else if (onlyOutput() != null
        && onlyOutput().expression().isCallOf("setval")
        && counter.equals(argumentOf(onlyOutput().expression()))) {
      edited.replace(call.span(), "(" + CounterUpdate.last(counter.table()) + " + 1)");
    } else {
      throw Refusal.unsupported(
              "nextval() of %1$s must be a new key of %2$s, or a SELECT of its own; for other uses, first run ALTER SEQUENCE %1$s OWNED BY NONE"
                  .formatted(counter.name(), counter.table()))
          .at(call.span());
    }
  }

  /** Whether the value goes only into the counter's own column, where SQLite numbers a NULL. */
  private boolean isNewKey(Expression value, Sequence counter) throws SQLException {
    if (!(statement.tree().explained() instanceof StatementTree.Insert insert)
        || insert.rows() == null
        || !counter.isOwnedBy(insert.target().table())) {
      return false;
    }
    List<String> columns =
        insert.columns().isEmpty()
            ? catalog.table(counter.table()).insertable().stream()
                .map(CatalogTable.Column::name)
                .toList()
            : insert.columns();
    int key =
        columns.stream().map(SqlNames::lower).toList().indexOf(SqlNames.lower(counter.column()));
    return key >= 0
        && Set.of(QueryTree.Connector.NEXT_ROW, QueryTree.Connector.UNION_ALL)
            .containsAll(insert.rows().connectors())
        && insert.rows().selects().stream()
            .filter(
                row ->
                    key < row.outputs().size()
                        && row.outputs()
                            .get(key)
                            .expression()
                            .ungrouped()
                            .span()
                            .equals(value.span()))
            .anyMatch(
                row ->
                    !row.distinct()
                        && row.outputs().stream()
                            .limit(key)
                            .noneMatch(output -> output.expression().form() == Form.STAR));
  }

  private String currentValue(Expression call) throws StatementException, SQLException {
    if (statement.tree() instanceof Definition) {
      throw Refusal.unsupported(
              call.name() + "() is not supported in a definition; use the numbered column")
          .at(call.span());
    }
    int arguments = call.isCallOf("currval") ? 1 : 0;
    requireArguments(call, arguments, arguments);
    List<Sequence> sequences =
        arguments == 0 ? catalog.sequences().all() : Stream.ofNullable(argumentOf(call)).toList();
    if (arguments == 1
        && sequences.stream().anyMatch(Sequence::isCounter)
        && missesKeysOf(sequences.get(0))) {
      throw Refusal.unsupported(
              "currval() cannot see the keys that a trigger or its own INSERT takes; first run"
                  + " ALTER SEQUENCE "
                  + sequences.get(0).name()
                  + " OWNED BY NONE")
          .at(call.span());
    }
    String keys = sequences.stream().map(SequenceCalls::keyOf).collect(Collectors.joining("\n"));

    String unknown =
        TableDefinition.error(
            Refusal.UNSUPPORTED,
            call.name()
                + "() knows only the numbers that its own transaction has taken; turn autocommit"
                + " off, or use RETURNING");
    return "CAST(coalesce(%s(%s, last_insert_rowid()), %s) AS BIGINT)"
        .formatted(CurrentValueFunctions.GET, Words.string(keys), unknown);
  }

  /** A transaction learns a counter's key only when an INSERT of the client has ended. */
  private boolean missesKeysOf(Sequence counter) throws SQLException {
    boolean takesKeys =
        statement.tree().explained() instanceof StatementTree.Insert insert
            && counter.isOwnedBy(insert.target().table());
    for (Expression call : calls) {
      takesKeys &= !(call.isCallOf("currval") && isNewKey(call, counter));
    }
    return takesKeys
        || catalog.triggerTexts().stream().anyMatch(sql -> insertsFor(Words.of(sql), counter));
  }

  private static boolean insertsFor(Words trigger, Sequence counter) {
    return IntStream.range(1, trigger.size())
        .anyMatch(i -> trigger.are(i - 1, "INTO") && counter.isOwnedBy(trigger.unquoted(i)));
  }

  /** Returns the name under which a transaction remembers its number of a sequence. */
  private static String keyOf(Sequence sequence) {
    return SqlNames.lower(sequence.isCounter() ? sequence.table() : sequence.name());
  }

  /** Turns the query into a write, whose common table computes the arguments once. */
  private String setValue(Expression call) throws StatementException, SQLException {
    requireArguments(call, 2, 3);
    Sequence sequence = argumentOf(call);
    String label = Words.name(Objects.requireNonNullElse(onlyOutput().alias(), "setval"));
    String isCalled = call.operands().size() == 2 ? "TRUE" : edited.current(call.operand(2).span());
    edited.replace(
        onlyOutput().span(),
        "CAST(%s AS BIGINT), CAST(%s AS BOOLEAN)"
            .formatted(edited.current(call.operand(1).span()), isCalled));
    String with =
        "WITH lockstep_given (number, called) AS MATERIALIZED (%s) "
            .formatted(edited.current(((StatementTree.Read) statement.tree()).query().span()));
    if (sequence == null) {
      return with + "SELECT NULL AS " + label + " FROM lockstep_given";
    }
    String write =
        sequence.isCounter()
            ? CounterUpdate.set(
                sequence.table(),
                "coalesce((SELECT number - 1 + CAST(called AS INT) FROM lockstep_given), %s)"
                    .formatted(CounterUpdate.last(sequence.table())))
            : "UPDATE %s SET next_val = coalesce((SELECT number + CAST(called AS INT) * increment_by FROM lockstep_given), next_val)"
                .formatted(Words.name(sequence.name()));
    String result =
        "CAST(%s(%s, number, called) AS BIGINT)"
            .formatted(CurrentValueFunctions.SET, Words.string(keyOf(sequence)));
    return "%s%s WHERE EXISTS (SELECT 1 FROM lockstep_given) RETURNING (SELECT %s FROM lockstep_given) AS %s"
        .formatted(with, write, result, label);
  }

  private String serialSequence(Expression call) throws StatementException, SQLException {
    String name = nameIn(call, catalog);
    return name == null ? "NULL" : Words.string("public." + Sequence.spelled(name));
  }

  /** Returns the sequence that a call names first, or null for a column that has none. */
  private Sequence argumentOf(Expression call) throws StatementException, SQLException {
    checkSchema(uncast(call.operand(0)));
    String name = nameIn(call.operand(0), catalog);
    if (name == null && !uncast(call.operand(0)).isCallOf(SERIAL_SEQUENCE)) {
      throw needsConstants(call);
    }
    return name == null ? null : Sequences.require(name, catalog);
  }

  /** Returns the counter that goes by a name, or null. A table of that name hides the counter. */
  public static Sequence counter(String name, Catalog catalog) throws SQLException {
    return name == null || catalog.table(name) != null ? null : catalog.sequences().find(name);
  }

  /** Returns the sequence whose next value the node takes, or null. */
  static String takenBy(Expression node, Catalog catalog) throws StatementException, SQLException {
    if (node.form() == Form.NEXT_VALUE) {
      return node.name();
    }
    return node.isCallOf("nextval") && node.operands().size() == 1 && node.clauses().isEmpty()
        ? nameIn(node.operand(0), catalog)
        : null;
  }

  private static String nameIn(Expression argument, Catalog catalog)
      throws StatementException, SQLException {
    Expression value = uncast(argument);
    if (!value.isCallOf(SERIAL_SEQUENCE)) {
      return value.form() == Form.STRING ? NextValueFunction.sequence(value.name()) : null;
    }
    requireArguments(value, 2, 2);
    String table = nameIn(value.operand(0), catalog);
    Expression column = uncast(value.operand(1));
    if (table == null || column.form() != Form.STRING) {
      throw needsConstants(value);
    }
    Sequences.requireColumn(table, column.name(), catalog);
    Sequence owned = catalog.sequences().ownedBy(table, column.name());
    return owned == null ? null : owned.name();
  }

  /** Only {@code nextval()} ignores the schema, as it did in 0.2.0. */
  private static void checkSchema(Expression literal) throws StatementException {
    Words name = Words.of(literal.name());
    if (name.afterName(0) == 3
        && !Set.of("public", "main").contains(SqlNames.lower(name.unquoted(0)))) {
      throw Refusal.of(SqlState.INVALID_SCHEMA_NAME, "no such schema: " + name.unquoted(0))
          .at(literal.span());
    }
  }

  private static Expression uncast(Expression value) {
    return switch (value.form()) {
      case GROUP, CAST, POSTFIX_CAST -> uncast(value.operand(0));
      default -> value;
    };
  }

  private static void requireArguments(Expression call, int min, int max)
      throws StatementException {
    if (call.operands().size() < min || call.operands().size() > max) {
      throw Refusal.of(
              SqlState.UNDEFINED_FUNCTION,
              "wrong number of arguments to function " + call.name() + "()")
          .at(call.span());
    }
  }

  private static StatementException needsConstants(Expression call) {
    return Refusal.unsupported(call.name() + "() needs names that are written as literals")
        .at(call.span());
  }
}
