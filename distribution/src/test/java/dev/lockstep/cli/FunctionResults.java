package dev.lockstep.cli;

import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Trait;
import dev.lockstep.sql.type.function.FunctionTable;
import dev.lockstep.sql.type.function.Overload;
import dev.lockstep.sql.type.function.SqlFunction;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names the result of a function: its overloads declare it, or the binder finds it for an example.
 */
final class FunctionResults implements AutoCloseable {
  /** No single example can show the results of these, which have the type of an argument. */
  private static final Set<String> AS_GIVEN =
      Set.of(
          ("any_value array_agg array_append array_cat array_prepend array_remove array_replace"
                  + " coalesce first_value greatest ifnull iif lag last_value lead least likelihood"
                  + " likely max min nth_value nullif percentile_disc")
              .split(" "));

  private static final Set<String> NUMBERS =
      Set.of("abs avg ceil exp floor ln log log10 mod power round sqrt sum trunc".split(" "));

  private final SqliteWriter writer;
  private final StatementAnalyzer analyzer;

  FunctionResults(Path directory) throws SQLException, StatementException {
    Path file = directory.resolve("data.db");
    writer = SqliteWriter.open(file);
    SqlMode.markStandard(writer.connection());
    analyzer = StatementAnalyzer.open(file);
    try (Statement statement = writer.connection().createStatement()) {
      statement.execute(analyze("CREATE TABLE item (" + FunctionTable.EXAMPLE_COLUMNS + ")").sql());
    }
    analyzer.schemaChanged(writer.schemaVersion());
  }

  String of(SqlFunction function) {
    if (AS_GIVEN.contains(function.name())) {
      return "as given";
    } else if (NUMBERS.contains(function.name())) {
      return "number";
    }
    List<SqlType> declared = function.overloads().stream().map(Overload::fixedResult).toList();
    Stream<SqlType> types =
        !declared.isEmpty() && declared.stream().allMatch(Objects::nonNull)
            ? declared.stream()
            : Stream.of(ofExample(function));
    return types.map(FunctionResults::nameOf).distinct().collect(Collectors.joining(" or "));
  }

  private SqlType ofExample(SqlFunction function) {
    String example = function.examples().get(0);
    try {
      Expression whole = new SqlParser(example, Dialect.EXTENDED).parseExpression();
      Expression call = callsIn(whole, function).findFirst().orElse(whole);
      String query = "SELECT " + call.span().in(example) + " FROM item";
      SqlType type = SqlType.of(analyze(query).mode().resultTypes().get(0));
      // A result column does not tell that SQLite's functions give unchecked JSON.
      return type.with(Trait.JSON, function.name().startsWith("json"));
    } catch (StatementException | SQLException e) {
      throw new IllegalStateException(example, e);
    }
  }

  private static Stream<Expression> callsIn(Expression node, SqlFunction function) {
    boolean isCall = node.form() == Expression.Form.CALL || node.form() == Expression.Form.NOW;
    return isCall && function.names().contains(SqlNames.lower(node.name()))
        ? Stream.of(node)
        : node.operands().stream().flatMap(operand -> callsIn(operand, function));
  }

  private AnalyzedStatement analyze(String sql) throws SQLException, StatementException {
    return analyzer.analyze(sql).statements().get(0);
  }

  private static String nameOf(SqlType type) {
    return switch (type.kind()) {
      case NULL -> "none";
      case DYNAMIC ->
          type.has(Trait.BLOB)
              ? "blob"
              : type.has(Trait.JSON) || type.has(Trait.JSONB) ? "json" : "untyped";
      case INTEGER -> SqlNames.lower(type.toColumnType().sql());
      case DECIMAL -> "numeric";
      case TIMESTAMP -> type.hasZone() ? "timestamptz" : "timestamp";
      // Most entries have a name for JSON and one for JSONB.
      case CUSTOM -> type.description().replace("jsonb", "json");
      default -> type.description();
    };
  }

  @Override
  public void close() throws SQLException {
    try (writer) {
      analyzer.close();
    }
  }
}
