package dev.lockstep.sql.standard;

import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.text.SqlToken;
import java.sql.SQLException;
import java.util.List;

/**
 * Translates {@code COMMENT ON}. A comment on a table or column is stored as an SQL comment in the
 * CREATE TABLE statement. Comments on other objects are discarded.
 */
final class CommentOn {
  private static final String OPEN = " /* COMMENT ";
  private static final String CLOSE = " */";

  private CommentOn() {}

  /**
   * Returns the equivalent SQLite statements, or null if this form of COMMENT ON is not recognized.
   */
  static List<String> translate(Words words, SchemaReader schema)
      throws InvalidStatementException, SQLException {
    int is = words.size() - 2;
    if (is < 4
        || !words.are(is, "IS")
        || !(words.is(is + 1, SqlToken.Type.STRING) || words.are(is + 1, "NULL"))) {
      return null;
    }
    boolean ofColumn = words.are(2, "COLUMN") && words.isSymbol(is - 2, '.');
    if (!ofColumn
        && !words.isOneOf(2, "TABLE", "VIEW", "INDEX", "SEQUENCE", "CONSTRAINT", "TRIGGER")) {
      return null;
    }
    int target = ofColumn ? is - 3 : is - 1;
    SchemaNames.check(words, target);
    String name = words.unquoted(target);
    if (!schema.isUsed(name)) {
      throw new InvalidStatementException(
          SqlState.UNDEFINED_TABLE.code(), "no such table, view or index: " + name);
    }
    if (!(ofColumn || words.are(2, "TABLE")) || !schema.isTable(name)) {
      return List.of(AlterConditions.nothing(schema.unusedName(name + "_comment")));
    }
    TableDefinition present = schema.requireDefinition(name);
    TableElements table = new TableElements(present.sql());
    int anchor =
        ofColumn
            ? table.column(words.unquoted(is - 1)).tokens().begin()
            : TableDefinition.open(table.words());
    String comment =
        words.are(is + 1, "NULL") ? "" : OPEN + words.unquoted(is + 1).replace("*/", "* /") + CLOSE;
    String sql = present.sql();
    int begin = table.words().tokens().get(anchor).end();
    int end = endOfComment(sql, begin);
    if (ofColumn
        && comment.isEmpty()
        && !Character.isWhitespace(sql.charAt(end))
        && !table.words().isSymbol(anchor + 1, ',')
        && !table.words().isSymbol(anchor + 1, ')')) {
      // The comment may have been all that separated the column's name from its type.
      comment = " ";
    }
    return present.checkedAndReplacedBy(
        sql.substring(0, begin) + comment + sql.substring(end), schema);
  }

  /**
   * Returns the offset after the stored comment at {@code begin}, or {@code begin} if there is
   * none.
   */
  static int endOfComment(String definition, int begin) {
    return definition.startsWith(OPEN, begin)
        ? definition.indexOf("*/", begin) + "*/".length()
        : begin;
  }
}
