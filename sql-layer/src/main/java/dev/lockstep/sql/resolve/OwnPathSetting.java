package dev.lockstep.sql.resolve;

import dev.lockstep.sql.catalog.SearchPath;
import dev.lockstep.sql.syntax.routine.RoutineText;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.stream.Collectors;

/** Lets a body read its routine's own path as a setting. Replicas know only the session's. */
final class OwnPathSetting {
  private OwnPathSetting() {}

  /** Replaces each {@code current_setting('search_path')}. */
  static String writtenInto(String sql, SearchPath path) {
    if (!path.isOfRoutine()) {
      return sql;
    }
    Words words = new Words(sql, ClientTokens.of(sql));
    for (int i = 0; i < words.size(); i++) {
      if (words.are(i, "CURRENT_SETTING")
          && words.isSymbol(i + 1, '(')
          && words.is(i + 2, SqlToken.Type.STRING)
          && SqlNames.same(words.unquoted(i + 2), SearchPath.SETTING)) {
        String value =
            path.names().stream().map(RoutineText::name).collect(Collectors.joining(", "));
        int first = i > 1 && words.isSymbol(i - 1, '.') ? i - 2 : i;
        Words.Range call =
            new Words.Range(first, Math.min(Math.max(words.close(i + 1), i + 2) + 1, words.size()));
        return writtenInto(words.replace(call, "CAST(" + Words.string(value) + " AS TEXT)"), path);
      }
    }
    return sql;
  }
}
