package dev.lockstep.importer.dumpformat;

import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Spells a statement so that {@code psql} and Lockstep agree on where its names and comments end.
 * Otherwise {@code psql} could take a part of a user's definition for a command of its own, such as
 * {@code \!}, even in a branch that it skips.
 */
final class PsqlText {
  private static final Pattern COMMENT = Pattern.compile("(?s)--[^\\n]*+|/\\*.*?\\*/");
  private static final Pattern HARMLESS_NAME = Pattern.compile("[\\w\\P{ASCII} ]*+");

  private PsqlText() {}

  /** Returns the statement up to its last token, since a comment would swallow the semicolon. */
  static String of(String statement) throws IOException {
    String sql = ClientTokens.withStandardComments(statement);
    StringBuilder text = new StringBuilder();
    int end = 0;
    for (SqlToken token : ClientTokens.of(sql)) {
      text.append(gap(sql.substring(end, token.start()))).append(token(token, sql));
      end = token.end();
    }
    return text.toString();
  }

  /** In {@code psql}, a carriage return ends a comment, and comments nest. */
  private static String gap(String gap) {
    return COMMENT
        .matcher(gap.replaceAll("\r(?!\n)", " "))
        .replaceAll(comment ->
            Matcher.quoteReplacement(
                comment.group().substring(0, 2)
                    + comment.group().substring(2).replace("/*", "/ *")));
  }

  private static String token(SqlToken token, String sql) throws IOException {
    String text = sql.substring(token.start(), token.end());
    if (token.type() == SqlToken.Type.QUOTED) {
      // Brackets and backticks are no quotes to psql.
      String name = token.unquoted(sql);
      return HARMLESS_NAME.matcher(name).matches() ? text : SqlNames.quoted(name);
    } else if (token.type() != SqlToken.Type.STRING && text.contains("\\")) {
      throw new IOException("psql would read a backslash in this definition as a command: " + sql);
    }
    return text;
  }
}
