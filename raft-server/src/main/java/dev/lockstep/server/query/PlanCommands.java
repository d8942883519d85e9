package dev.lockstep.server.query;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.ZoneOffsets;
import dev.lockstep.server.command.SessionContext;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.query.Plan.Statement;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.access.Ownership;
import dev.lockstep.sql.runtime.function.SettingFunction;
import dev.lockstep.sql.runtime.stored.WrittenTexts;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.util.ArrayList;
import java.util.List;

/** Converts a {@link Plan} to the commands of a log entry. */
final class PlanCommands {
  private PlanCommands() {}

  /**
   * Converts the plan's statements to the form that is stored in a Raft log entry.
   *
   * @param session the client's session, of which each statement gets what it can read
   * @param creator the owner of new objects, or null if the format has no owners
   */
  static List<StatementCommand> of(
      Plan plan, long maxRows, SessionContext session, String creator) {
    List<Statement> statements = plan.statements();
    List<StatementCommand> commands = new ArrayList<>(statements.size());
    int roomForTexts = Limits.STATEMENTS_MAX - requiredCount(statements);
    boolean definesSettingReader = definesSettingReader(statements);
    boolean lacksCreator = true;
    for (Statement statement : statements) {
      SessionContext needed = neededBy(statement.analyzed(), session, definesSettingReader);
      if (creator != null && kind(statement.analyzed()) == StatementCommand.Kind.DEFINITION) {
        boolean isFirst = lacksCreator && statement.analyzed().kind() == StatementKind.DDL;
        lacksCreator &= !isFirst;
        needed = withCreator(needed, creator, isFirst);
      }
      StatementCommand command =
          new StatementCommand(
                  statement.call(),
                  kind(statement.analyzed()),
                  rows(statement.analyzed()),
                  maxRows,
                  needed)
              .withPlain(statement.analyzed().plain());
      commands.add(command.withTableDigest(statement.tableDigest()));
      for (String update : statement.textUpdates()) {
        if (Ownership.isUpdate(update)
            ? creator != null
            : !WrittenTexts.isUpdate(update) || roomForTexts-- > 0) {
          commands.add(
              new StatementCommand(new StatementCall(update), StatementCommand.Kind.DEFINITION));
        }
      }
    }
    int guard = plan.guard();
    if (guard != 0) {
      commands.set(0, commands.get(0).withSchemaDigest(guard));
    }
    return commands;
  }

  /** Returns the number of commands without those for written texts, which may be left out. */
  static int requiredCount(List<Statement> statements) {
    int count = statements.size();
    for (Statement statement : statements) {
      for (String update : statement.textUpdates()) {
        count += WrittenTexts.isUpdate(update) ? 0 : 1;
      }
    }
    return count;
  }

  /**
   * Whether a definition mentions a setting. The steps of such a definition are not compiled, but
   * may evaluate it, as a new column's default.
   */
  private static boolean definesSettingReader(List<Statement> statements) {
    for (Statement statement : statements) {
      if (statement.analyzed().kind() == StatementKind.DDL
          && statement.call().sql().contains(SettingFunction.NAME)) {
        return true;
      }
    }
    return false;
  }

  /** The first definition names the creator. In the others, it replaces a client's own value. */
  private static SessionContext withCreator(SessionContext session, String role, boolean isFirst) {
    return isFirst || !session.settings().isEmpty()
        ? new SessionContext(session.zone(), session.settings().with(SettingFunction.CREATOR, role))
        : session;
  }

  private static SessionContext neededBy(
      AnalyzedStatement statement, SessionContext session, boolean needsSettings) {
    ZoneOffsets zone = session.zone();
    return new SessionContext(
        zone == null || statement.dates().needs(zone.isComplete()) ? zone : ZoneOffsets.LEFT_OUT,
        statement.usesSettings() || needsSettings ? session.settings() : SessionSettings.NONE);
  }

  private static StatementCommand.Kind kind(AnalyzedStatement statement) {
    return switch (statement.kind()) {
      case QUERY, PRAGMA_READ, EXPLAIN -> StatementCommand.Kind.QUERY;
      case DML -> StatementCommand.Kind.CHANGE;
      case DDL, PRAGMA_WRITE, ACCESS -> StatementCommand.Kind.DEFINITION;
      case MAINTENANCE ->
          Plan.isVacuum(statement)
              ? StatementCommand.Kind.VACUUM
              : StatementCommand.Kind.DEFINITION;
      case SAVEPOINT_CONTROL -> StatementCommand.Kind.SAVEPOINT;
      case TRANSACTION_CONTROL -> throw new IllegalStateException(statement.sql());
    };
  }

  private static StatementCommand.Rows rows(AnalyzedStatement statement) {
    if (statement.returnsGeneratedKeys()) {
      return StatementCommand.Rows.GENERATED_KEYS;
    }
    return statement.returnsRows() ? StatementCommand.Rows.RESULT : StatementCommand.Rows.NONE;
  }
}
