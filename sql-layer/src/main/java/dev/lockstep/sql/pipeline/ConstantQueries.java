package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.facts.bytecode.DateUse;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ColumnInfo;
import dev.lockstep.sql.routine.block.Script.Rows;
import dev.lockstep.sql.routine.block.Script.Value;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.connection.Cancellation;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.runtime.stored.RoleList;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Answers the queries of a DO block whose results follow from the schema. Their translation has the
 * catalog's rows as constants. So they are exactly those that run on a database with only the
 * roles.
 */
final class ConstantQueries implements AutoCloseable {
  private static final int ROWS_MAX = 10_000;
  private static final int CHARACTERS_MAX = 16 << 20;

  /** Bounds the work of one block to 100 million operations, even if nobody can cancel it. */
  private static final int CHECKS_MAX = 10_000;

  /** The names that an empty database knows, but whose values are not constant. */
  private static final Pattern VARYING =
      Pattern.compile(
          "(?i)(sqlite|pragma)_\\w+|\\w*(random|currval|lastval|uuid_generate|uuidv)\\w*"
              + "|current_(date|time|timestamp)|lockstep_acl_\\w+");

  private final SchemaCopy empty;
  private int checks;
  private long characters;

  ConstantQueries(Connection database, Cancellation cancellation) throws SQLException {
    empty =
        SchemaCopy.ofOnly(database, List.of(AccessTable.CREATE_TABLE))
            .stoppedBy(() -> ++checks > CHECKS_MAX ? 0 : cancellation.nanosLeft());
  }

  /** Lets the following queries see the roles of a request's next statement, and returns those. */
  RoleList useRolesOf(ScriptSchema schema) throws SQLException {
    empty.execute(AccessTable.DELETE_FROM);
    schema.copyRolesTo(empty.connection());
    empty.beginStatement();
    return RoleList.read(empty.connection());
  }

  /** Returns null if the statement's result is not constant. */
  Rows answer(AnalyzedStatement query) throws StatementException, SQLException {
    try {
      return isConstant(query) ? read(query) : null;
    } catch (SQLException e) {
      if (checks > CHECKS_MAX) {
        throw tooMuch();
      } else if (SqlErrors.classify(e).kind() == SqlFailure.Kind.INTERRUPTED) {
        throw Refusal.cancelled();
      }
      throw new StatementException(SqliteCompiler.statementError(e));
    }
  }

  /** Returns the only value of a query, or null if it is NULL or not constant. */
  String text(AnalyzedStatement query) throws StatementException, SQLException {
    Rows answer = answer(query);
    return answer == null ? null : (String) answer.values().get(0).get(0).stored();
  }

  private boolean isConstant(AnalyzedStatement query) throws SQLException {
    if (query.kind() != StatementKind.QUERY
        || query.writes()
        || query.program() != null
        || query.ofTheNode()
        || query.usesChanges()
        || query.usesSettings()
        || query.usesLastInsertRowid()
        || query.parameterCount() > 0
        || query.dates() != DateUse.NONE) {
      return false;
    }
    Words words = Words.of(query.sql());
    return IntStream.range(0, words.size())
            .filter(i -> !words.is(i, SqlToken.Type.STRING))
            .noneMatch(i -> VARYING.matcher(words.unquoted(i)).matches())
        && Catalog.compiles(empty.connection(), query.sql());
  }

  private Rows read(AnalyzedStatement query) throws StatementException, SQLException {
    List<ColumnType> types = query.mode().resultTypes();
    List<List<Value>> rows = new ArrayList<>();
    try (Statement statement = empty.connection().createStatement();
        ResultSet result = statement.executeQuery(query.sql())) {
      while (result.next()) {
        List<Value> row = new ArrayList<>();
        for (int i = 0; i < query.columns().size(); i++) {
          Object stored = result.getObject(i + 1);
          ColumnType type = types.isEmpty() ? ColumnType.ANY : types.get(i);
          String sql = VariableType.of(type).constant(stored);
          characters += sql.length();
          if (characters > CHARACTERS_MAX || rows.size() == ROWS_MAX) {
            throw tooMuch();
          }
          row.add(new Value(sql, stored));
        }
        rows.add(row);
      }
    }
    return new Rows(query.columns().stream().map(ColumnInfo::label).toList(), rows);
  }

  private static StatementException tooMuch() {
    return Refusal.of(
        SqlState.PROGRAM_LIMIT_EXCEEDED,
        "a DO block with DDL computes too much; move that work to a block without DDL");
  }

  @Override
  public void close() throws SQLException {
    empty.close();
  }
}
