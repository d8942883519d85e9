package dev.lockstep.testkit.simulation;

import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.ZoneOffsets;
import dev.lockstep.server.command.SessionContext;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.TypedValues;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/**
 * Translates statements for the standard mode, as a node does before it proposes them. It has its
 * own copy of the schema, because a simulated member may be down or behind. Its clients are outside
 * UTC.
 */
final class StandardMode implements AutoCloseable {
  private static final ZoneOffsets ZONE = ZoneOffsets.ofAllYears(ZoneId.of("America/Los_Angeles"));

  private final SqliteWriter schema;
  private final StatementAnalyzer analyzer;

  StandardMode(Path file) throws SQLException {

    schema = SqliteWriter.open(file);
    schema.offerAllFunctions();
    SqlMode.markStandard(schema.connection());
    analyzer = StatementAnalyzer.open(file);
  }

  /**
   * Returns the statements that choose the standard mode, followed by the translated ones. They
   * form one entry, which no schema digest guards.
   */
  List<StatementCommand> define(List<StatementCommand> statements) {
    List<StatementCommand> translated = new ArrayList<>();
    SqlMode.CREATION.forEach(sql -> translated.add(definition(sql)));
    for (StatementCommand statement : statements) {
      translated.addAll(
          statement.kind() == Kind.DEFINITION
              ? define(statement.call().sql())
              : List.of(translate(statement).withSchemaDigest(0)));
    }
    return translated;
  }

  private List<StatementCommand> define(String sql) {
    List<StatementCommand> translated = new ArrayList<>();
    try {
      for (AnalyzedStatement statement : analyze(sql).statements()) {
        schema.execute(statement.sql());
        translated.add(definition(statement.sql()));
      }
      analyzer.schemaChanged(schema.schemaVersion());
    } catch (SQLException e) {
      throw new AssertionError(sql, e);
    }
    return translated;
  }

  private static StatementCommand definition(String sql) {
    return new StatementCommand(new StatementCall(sql), Kind.DEFINITION);
  }

  /** Translates a statement that leaves the schema as it is. */
  StatementCommand translate(StatementCommand statement) {
    Analysis analysis = analyze(statement.call().sql());
    AnalyzedStatement only = analysis.statements().get(0);
    List<Object[]> rows = new ArrayList<>();
    for (Object[] row : statement.call().parameterRows()) {
      try {
        rows.add(TypedValues.convertRow(row, only.mode().checks(), only.mode().parameters()));
      } catch (InvalidValueException e) {
        throw new AssertionError(only.sql(), e);
      }
    }
    StatementCall call = new StatementCall(only.sql(), rows);
    return new StatementCommand(
            call, statement.kind(), statement.rows(), statement.maxRows(), sessionOf(only))
        .withSchemaDigest(analysis.schemaDigest());
  }

  private SessionContext sessionOf(AnalyzedStatement statement) {

    return new SessionContext(
        statement.dates().needs(ZONE.isComplete()) ? ZONE : ZoneOffsets.LEFT_OUT,
        SessionSettings.NONE);
  }

  private Analysis analyze(String sql) {
    try {
      return analyzer.analyze(sql);
    } catch (SQLException | StatementException e) {
      throw new AssertionError(sql, e);
    }
  }

  @Override
  public void close() throws SQLException {
    try (schema) {
      analyzer.close();
    }
  }
}
