package dev.lockstep.testkit.postgres;

import dev.lockstep.testkit.postgres.TypedSqlGenerator.BoundSql;
import java.math.BigDecimal;
import java.math.MathContext;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs generated statements on PostgreSQL and on Lockstep, and collects the differences. */
final class DifferentialRun {
  private static final Pattern TIMESTAMP = Pattern.compile("[-\\d]{10} [:\\d]{8}\\.\\d+");
  private static final Set<String> REFUSALS = Set.of("22003", "22P02", "42804", "0AL01");

  /** The sorted rows of a statement, or its failure. */
  private record Answer(List<List<Object>> rows, SQLException failure) {}

  final List<String> differences = new ArrayList<>();

  /** The statements that PostgreSQL answers and Lockstep refuses. */
  final List<String> refusals = new ArrayList<>();

  int equalResults;
  int failedOnBoth;

  private final Connection postgres;
  private final Connection lockstep;
  private String context;

  DifferentialRun(Connection postgres, Connection lockstep) {
    this.postgres = postgres;
    this.lockstep = lockstep;
  }

  /** Creates a schema, compares 60 statements, and drops the schema. */
  void run(long seed) throws SQLException {
    TypedSqlGenerator generator = new TypedSqlGenerator(seed);
    String columns = generator.columns();
    context = "seed " + seed + ", item " + columns;
    onBoth(TypedSqlGenerator.ENUM);
    onBoth("CREATE TABLE item " + columns);
    onBoth("CREATE TABLE audit " + generator.columns());
    for (int id = 1; id <= 5; id++) {
      compare(generator.row(id));
    }
    for (int i = 0; i < 40; i++) {
      compare(generator.query());
    }
    for (int i = 0; i < 10; i++) {
      compareChange(generator.change(), "item");
    }
    for (int i = 0; i < 3; i++) {
      compareView(generator);
    }
    for (int i = 0; i < 2; i++) {
      compareTrigger(generator);
    }
    onBoth("DROP TABLE item");
    onBoth("DROP TABLE audit");
    onBoth("DROP TYPE mood");
  }

  private void compareView(TypedSqlGenerator generator) throws SQLException {
    String query = generator.text("SELECT id, $n AS x, $d AS y, $t AS z FROM item");
    onBoth("CREATE VIEW report AS " + query);
    compare(plain("SELECT id, x, x / 4, x - 0.1, y + 1, y <= z FROM report -- " + query));
    onBoth("DROP VIEW report");
  }

  private void compareTrigger(TypedSqlGenerator generator) throws SQLException {
    String values =
        generator.text("$n, $q, $t, $b").replaceAll("(?<!['\\w*])[abcs](?=[ ,)])", "new.$0");
    String body =
        "INSERT INTO audit (id, a, b, d, f) SELECT old.id, " + values + " FROM item WHERE id = 1;";
    String head = "CREATE TRIGGER audited AFTER UPDATE ON item FOR EACH ROW ";
    execute(
        postgres,
        "CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN "
            + body
            + " RETURN NULL; END $$");
    execute(postgres, head + "EXECUTE FUNCTION audit()");
    execute(lockstep, head + "BEGIN " + body + " END");
    compareChange(plain("UPDATE item SET a = a * 1.075 WHERE id > 1 -- " + values), "audit");
    execute(postgres, "DROP FUNCTION audit CASCADE");
    execute(lockstep, "DROP TRIGGER audited");
  }

  private void compare(BoundSql statement) {
    judge(statement, answer(postgres, statement), answer(lockstep, statement));
  }

  private void compareChange(BoundSql change, String table) throws SQLException {
    judge(change, tableAfter(postgres, change, table), tableAfter(lockstep, change, table));
  }

  private static Answer tableAfter(Connection connection, BoundSql change, String table)
      throws SQLException {
    connection.setAutoCommit(false);
    try {
      Answer changed = answer(connection, change);
      return changed.failure() != null
          ? changed
          : answer(connection, plain("SELECT * FROM " + table));
    } finally {
      connection.rollback();
      connection.setAutoCommit(true);
    }
  }

  private void judge(BoundSql statement, Answer expected, Answer actual) {
    String report =
        "%s%n  %s%n  PostgreSQL: %s%n  Lockstep:   %s%n"
            .formatted(context, statement, expected, actual);
    if (expected.failure() != null && actual.failure() != null) {
      failedOnBoth++;
    } else if (actual.failure() != null) {
      boolean designed =
          REFUSALS.contains(actual.failure().getSQLState()) || dependsOnOrder(statement, actual);
      (designed ? refusals : differences).add(report);
    } else if (expected.failure() == null && isEqual(expected.rows(), actual.rows())) {
      equalResults++;
    } else if (expected.failure() == null || !dependsOnOrder(statement, expected)) {
      differences.add(report);
    }
  }

  /** SQL leaves open whether an operand is computed that the result does not need. */
  private static boolean dependsOnOrder(BoundSql statement, Answer failed) {
    return failed.failure().getSQLState().equals("22012")
        && statement.sql().matches(".*(CASE|coalesce| AND | OR | IN ).*");
  }

  /** Numbers of up to 15 digits must be equal. Longer ones may differ by one in the 15th digit. */
  static boolean isEqual(Object expected, Object actual) {
    if (expected instanceof List<?> one && actual instanceof List<?> other) {
      return one.size() == other.size()
          && IntStream.range(0, one.size()).allMatch(i -> isEqual(one.get(i), other.get(i)));
    } else if (expected instanceof BigDecimal exact
        && exact.precision() > 15
        && actual instanceof BigDecimal rounded) {
      return exact.subtract(rounded).abs().compareTo(exact.round(new MathContext(15)).ulp()) <= 0;
    }
    return Objects.equals(expected, actual);
  }

  private static Answer answer(Connection connection, BoundSql bound) {
    try (PreparedStatement statement = connection.prepareStatement(bound.sql())) {
      for (int i = 0; i < bound.parameters().size(); i++) {
        statement.setObject(i + 1, bound.parameters().get(i));
      }
      return new Answer(
          statement.execute() ? sorted(rows(statement.getResultSet())) : List.of(), null);
    } catch (SQLException e) {
      return new Answer(null, e);
    }
  }

  static List<List<Object>> rows(ResultSet result) throws SQLException {
    List<List<Object>> rows = new ArrayList<>();
    while (result.next()) {
      List<Object> row = new ArrayList<>();
      for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
        row.add(value(result, column));
      }
      rows.add(row);
    }
    return rows;
  }

  static List<List<Object>> sorted(List<List<Object>> rows) {
    return rows.stream().sorted(Comparator.comparing(Object::toString)).toList();
  }

  private static Object value(ResultSet result, int column) throws SQLException {
    Object value = result.getObject(column);
    if (value instanceof Boolean truth) {
      return truth ? BigDecimal.ONE : BigDecimal.ZERO;
    } else if (value instanceof Number) {
      return new BigDecimal(value.toString()).stripTrailingZeros();
    } else if (value instanceof Array array) {
      // PostgreSQL's driver quotes the elements of an array that it has received in binary.
      return Stream.of((Object[]) array.getArray()).map(String::valueOf).toList();
    }
    String text = result.getString(column);

    return text != null && TIMESTAMP.matcher(text).matches() ? text.replaceFirst("0+$", "") : text;
  }

  private void onBoth(String sql) throws SQLException {
    execute(postgres, sql);
    execute(lockstep, sql);
  }

  private void execute(Connection connection, String sql) throws SQLException {
    SQLException failure = answer(connection, plain(sql)).failure();
    if (failure != null) {
      throw new SQLException(context + ": " + sql, failure);
    }
  }

  private static BoundSql plain(String sql) {
    return new BoundSql(sql, List.of());
  }
}
