package dev.lockstep.sql.legacy.schema;

import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.Set;

/** Tells which stored routines a node of format 5 can parse. It takes any other for damaged. */
final class FormatFiveGrammar {
  private static final Set<String> KEYWORDS =
      Set.of(
          "SELECT", "WITH", "VALUES", "TABLE", "(", "INSERT", "UPDATE", "DELETE", "MERGE", "CALL");

  private FormatFiveGrammar() {}

  static boolean accepts(Routine routine) {
    return !routine.returns().isCursor()
        && routine.parameters().stream().noneMatch(each -> each.type().isCursor())
        && routine.body().flattened().stream().allMatch(FormatFiveGrammar::accepts);
  }

  private static boolean accepts(PlStatement statement) {
    if (statement instanceof PlStatement.Sql sql) {
      return KEYWORDS.contains(sql.keyword()) || sql.keyword().equals("EXECUTE");
    } else if (statement instanceof PlStatement.ReturnQuery query) {
      return KEYWORDS.contains(SqlNames.upper(Words.of(query.query()).text(0, 1)));
    } else if (statement instanceof PlStatement.Block block) {
      return block.declarations().stream().noneMatch(PlStatement.Declaration::isCursor);
    }
    return statement.execute() == null;
  }
}
