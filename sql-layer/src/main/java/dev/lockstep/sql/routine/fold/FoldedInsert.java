package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.RequiredKey;
import dev.lockstep.sql.lower.analytical.DefaultValues;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Folds BEFORE INSERT triggers into the rows of an INSERT. VALUES stays VALUES where possible,
 * because the leader then draws its keys and locks only its rows.
 */
final class FoldedInsert {

  private static final String SOURCE = "lockstep_source";

  /** With more rows, the triggers are written once around all of them. */
  private static final int ROWS_MAX = 16;

  private final StatementTree.Insert insert;
  private final RowTransform transform;
  private final CatalogTable table;
  private final EditedText text;

  /** The columns for which the statement has values. */
  private final List<String> written;

  /** The columns of the folded statement. */
  private final List<String> columns;

  private final String carrier;

  /** The generated key if a trigger reads it, or null. SQLite would choose it too late. */
  private final String neededKey;

  /** The key that must not be NULL after the triggers, or null. */
  private final RequiredKey referringKey;

  FoldedInsert(StatementTree.Insert insert, RowTransform transform, EditedText text) {
    this.insert = insert;
    this.transform = transform;
    this.table = transform.table;
    this.text = text;
    List<String> all = table.insertable().stream().map(CatalogTable.Column::name).toList();
    written =
        insert.rows() != null && insert.columns().isEmpty()
            ? all
            : insert.columns().stream().map(name -> table.column(name).name()).toList();
    carrier = transform.carrierAmong(all);
    boolean counts = Fragment.of(table.createTable()).names().contains("autoincrement");
    neededKey =
        all.stream()
            .filter(name -> counts && table.column(name).rowid() && transform.readsGiven(name))
            .findFirst()
            .orElse(null);
    referringKey = RequiredKey.ofInsert(table);
    columns =
        Stream.of(
                written.stream(),
                all.stream().filter(transform::readsGiven),
                transform.assignedColumns().stream(),
                Stream.of(carrier),
                Stream.ofNullable(referringKey).map(RequiredKey::column))
            .flatMap(names -> names)
            .distinct()
            .toList();
  }

  void fold() throws StatementException, SQLException {
    String rows = asValues();
    Span head = insert.target().span();
    text.replace(
        head.through(insert.source()),
        "%s (%s) %s"
            .formatted(
                text.original(head),
                columns.stream().map(Words::name).collect(Collectors.joining(", ")),
                rows == null ? asQuery() : rows));
  }

  /** Returns a VALUES clause, or null if the rows need a query. */
  private String asValues() throws StatementException, SQLException {
    QueryTree query = insert.rows();
    List<List<String>> rows = List.of(List.of());
    if (query != null) {
      if (!query.with().isEmpty()
          || query.selects().size() > (neededKey == null ? ROWS_MAX : 1)
          || !query.selects().get(0).isValues()
          || !query.connectors().stream().allMatch(QueryTree.Connector.NEXT_ROW::equals)) {
        return null;
      }
      rows =
          query.selects().stream()
              .map(row -> row.outputs().stream().map(each -> text.original(each.span())).toList())
              .toList();
    }
    StringJoiner clause = new StringJoiner(", ", "VALUES ", "");
    for (List<String> row : rows) {
      Bindings bound = bind(row, neededKey == null ? null : greatestKey() + " + 1");
      Set<String> computed = new HashSet<>();
      StringJoiner values = new StringJoiner(", ", "(", ")");
      for (String result : results(bound)) {
        for (String name : bound.neededBy(List.of(result))) {
          // Two values cannot share one random number.
          if (!computed.add(name) && transform.mayVary(bound.sql(name))) {
            return null;
          }
        }
        values.add(new LetExpression(bound, List.of(result), false).value());
      }
      clause.add(values.toString());
    }
    return clause.toString();
  }

  private String asQuery() throws StatementException {
    List<String> names =
        IntStream.range(0, Math.max(1, written.size())).mapToObj(i -> Bindings.PREFIX + i).toList();
    String newKey = Bindings.PREFIX + names.size();
    String list = "*";
    if (neededKey != null && written.contains(neededKey)) {
      // A counted key could equal one that another row brings.
      String message =
          transform.label() + " reads the key, so all rows must give it, or omit its column";
      newKey = new InvalidValueException(Refusal.UNSUPPORTED, message).raisingSql();
    } else if (neededKey != null) {
      list += ", " + greatestKey() + " + row_number() OVER () AS " + newKey;
    }
    Bindings bound = bind(names, newKey);
    bound.replace(bound.row(), names.get(0));
    LetExpression let = new LetExpression(bound, results(bound), false);
    // WHERE keeps SQLite from taking a following ON CONFLICT for a join's condition.
    return "WITH %s (%s) AS (%s) %s WHERE 1"
        .formatted(
            SOURCE,
            String.join(", ", names),
            insert.rows() == null ? "SELECT 1" : text.original(insert.source()),
            let.select("(SELECT " + list + " FROM " + SOURCE + LetExpression.FENCE + ")"));
  }

  /** Returns the values of the columns after the triggers. */
  private List<String> results(Bindings bound) throws StatementException {
    List<String> results = new ArrayList<>(transform.results(bound, columns, carrier));
    for (int i = 0; i < results.size(); i++) {
      if (referringKey != null && referringKey.isNamed(columns.get(i))) {
        results.set(i, referringKey.required(results.get(i)));
      }
    }
    return results;
  }

  private Bindings bind(List<String> row, String newKey) {
    Map<String, String> values = new HashMap<>();
    for (String name : columns) {
      CatalogTable.Column column = table.column(name);
      int position = written.indexOf(name);
      String value = position < 0 ? DefaultValues.expressionOf(column) : row.get(position);
      values.put(name, name.equals(neededKey) ? "coalesce(" + value + ", " + newKey + ")" : value);
    }
    return transform.bind(null, values);
  }

  /**
   * Returns the SQL for the key after which SQLite would go on counting. In a transaction, {@code
   * SerialInsert} replaces the two sums that this class makes of it by reserved keys.
   */
  private String greatestKey() {
    return CounterUpdate.lastInside(table.name(), neededKey);
  }
}
