package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the texts of {@code COMMENT ON} in a view's definition, where the driver and the console
 * read them. They are SQL comments after the view's name: first {@code COMMENT text} for the view,
 * then {@code COLUMN "name" COMMENT text} for each column.
 */
public final class ViewComments {
  private static final String OF_VIEW = " /* COMMENT ";
  private static final String OF_COLUMN = " /* COLUMN \"";
  private static final String CLOSE = "*/";

  private ViewComments() {}

  /**
   * Returns a {@code CREATE VIEW name …} with one comment set or removed.
   *
   * @param column null for the view itself
   * @param text null to remove the comment
   */
  public static String changed(String createView, String column, String text) {
    String open =
        column == null
            ? OF_VIEW
            : OF_COLUMN + escaped(column).replace("\"", "\"\"") + "\" COMMENT ";
    List<String> comments = comments(createView);
    comments.removeIf(comment -> SqlNames.lower(comment).startsWith(SqlNames.lower(open)));
    if (text != null) {
      comments.add(column == null ? 0 : comments.size(), open + escaped(text) + " " + CLOSE);
    }
    return with(createView, comments);
  }

  /** Returns a view's new definition with the comments of the old one, unless it has its own. */
  static String inherited(String createView, String replaced) {
    return comments(createView).isEmpty() ? with(createView, comments(replaced)) : createView;
  }

  private static List<String> comments(String sql) {
    List<String> comments = new ArrayList<>();
    int start = endOfName(sql);
    while (sql.startsWith(OF_VIEW, start) || sql.startsWith(OF_COLUMN, start)) {
      int end = sql.indexOf(CLOSE, start) + CLOSE.length();
      comments.add(sql.substring(start, end));
      start = end;
    }
    return comments;
  }

  private static String with(String sql, List<String> comments) {
    int start = endOfName(sql);
    int end = start + String.join("", comments(sql)).length();
    // A comment may have been all that separated the name from AS.
    String gap = end > start && Character.isLetter(sql.charAt(end)) ? " " : "";
    return sql.substring(0, start) + String.join("", comments) + gap + sql.substring(end);
  }

  private static int endOfName(String createView) {
    Words words = Words.of(createView);
    return words.tokens().get(words.isSymbol(3, '.') ? 4 : 2).end();
  }

  private static String escaped(String text) {
    return text.replace(CLOSE, "* /");
  }
}
