package dev.lockstep.sql.legacy.schema;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the texts of COMMENT ON, which stored definitions have in SQL comments. A column of null
 * stands for the table or view itself, and a missing text is null.
 */
final class CommentNotes {
  private static final String COMMENT = " COMMENT ";

  private CommentNotes() {}

  static @Nullable String inTable(String sql, @Nullable String column) {
    return after(
        column == null ? "\\( /\\*" : "(?<!\\w)" + Pattern.quote(column) + "[\"`\\]]? /\\*", sql);
  }

  static @Nullable String inView(String sql, @Nullable String column) {
    return after(
        column == null ? "/\\*" : "/\\* COLUMN " + Pattern.quote(SqlNames.quoted(column)), sql);
  }

  private static @Nullable String after(String before, String sql) {
    if (!sql.contains(COMMENT)) {
      return null;
    }
    Matcher found = Pattern.compile("(?is)" + before + COMMENT + "(.*?) \\*/").matcher(sql);
    return found.find() ? found.group(1) : null;
  }
}
