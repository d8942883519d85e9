package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.catalog.SequenceLimits;
import dev.lockstep.sql.catalog.SequenceNames;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.CurrentValueFunctions;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Translates the uses of sequences that depend on their whole statement: {@code setval()}, which
 * makes a query a write, a sequence in FROM, and the counter of a table.
 */
public final class SequenceCalls extends TreeWalker<RuntimeException> {
  private static final Set<String> FUNCTIONS = Set.of("nextval", "setval", "currval");
  private static final Set<String> STATE_COLUMNS = Set.of("last_value", "is_called");

  private final ParsedStatement statement;
  private final Catalog catalog;
  private final EditedText edited;

  /** The calls, with the inner ones first. */
  private final List<Expression> calls = new ArrayList<>();

  private final List<QueryTree.Join> sources = new ArrayList<>();
  private boolean readsState;

  private SequenceCalls(ParsedStatement statement, Catalog catalog) {
    this.statement = statement;
    this.catalog = catalog;
    this.edited = new EditedText(statement.sql());
    statement(statement.tree());
  }

  public static String translate(ParsedStatement statement, Catalog catalog)
      throws StatementException, SQLException {
    return new SequenceCalls(statement, catalog).translated();
  }

  /** Returns the names of the sequences from which a statement takes values. */
  public static List<String> usedBy(ParsedStatement statement, Catalog catalog)
      throws StatementException, SQLException {
    List<String> names = new ArrayList<>();
    for (Expression call : new SequenceCalls(statement, catalog).calls) {
      Stream.ofNullable(SequenceNames.takenBy(call, catalog)).forEach(names::add);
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
      } else if (call.isCallOf("currval")) {
        checkCurrentValue(call);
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
    String name = SequenceNames.takenBy(call, catalog);
    if (name == null && call.operands().size() == 1 && catalog.schema().schemas().size() > 1) {
      // Replicas would look a computed name up in public, whatever its schema or the path.
      SequenceNames.requireConstant(call);
    }
    Sequence counter = SequenceNames.counter(name, catalog);
    if (counter == null || statement.tree() instanceof Definition) {
      return;
    } else if (isNewKey(call, counter)) {
      edited.replace(call.span(), "NULL");
    } else if (onlyOutput() != null
        && onlyOutput().expression().isCallOf("setval")
        && counter.equals(SequenceNames.argumentOf(onlyOutput().expression(), catalog))) {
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
            .filter(row ->
                key < row.outputs().size()
                    && row.outputs().get(key).expression().ungrouped().span().equals(value.span()))
            .anyMatch(row ->
                !row.distinct()
                    && row.outputs().stream()
                        .limit(key)
                        .noneMatch(output -> output.expression().form() == Form.STAR));
  }

  private void checkCurrentValue(Expression call) throws StatementException, SQLException {
    boolean isValid = call.operands().size() == 1 && !(statement.tree() instanceof Definition);
    Sequence sequence = isValid ? SequenceNames.argumentOf(call, catalog) : null;
    if (sequence != null && sequence.isCounter() && missesKeysOf(sequence)) {
      throw Refusal.unsupported(
              "currval() cannot see the keys that a trigger or its own INSERT takes; first run"
                  + " ALTER SEQUENCE "
                  + sequence.name()
                  + " OWNED BY NONE")
          .at(call.span());
    }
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

  /** Turns the query into a write, whose common table computes the arguments once. */
  private String setValue(Expression call) throws StatementException, SQLException {
    SequenceNames.requireArguments(call, 2, 3);
    Sequence sequence = SequenceNames.argumentOf(call, catalog);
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
            : "UPDATE %s SET next_val = coalesce((SELECT %s + CAST(called AS INT) * increment_by FROM lockstep_given), next_val)"
                .formatted(Words.name(sequence.name()), numberWithin(sequence.limits()));
    String result =
        "CAST(%s(%s, number, called) AS BIGINT)"
            .formatted(CurrentValueFunctions.SET, Words.string(sequence.key()));
    return "%s%s WHERE EXISTS (SELECT 1 FROM lockstep_given) RETURNING (SELECT %s FROM lockstep_given) AS %s"
        .formatted(with, write, result, label);
  }

  private static String numberWithin(SequenceLimits limits) {
    String error =
        TableDefinition.error(
            SqlState.NUMERIC_VALUE_OUT_OF_RANGE.code(),
            "setval: the value must be between %s and %s".formatted(limits.min(), limits.max()));
    return limits.areEnforced()
        ? "CASE WHEN number NOT BETWEEN %s AND %s THEN %s ELSE number END"
            .formatted(limits.min(), limits.max(), error)
        : "number";
  }
}
