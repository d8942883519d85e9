package dev.lockstep.sql.translate.ddl;

import dev.lockstep.sql.catalog.SchemaReader;
import dev.lockstep.sql.catalog.TableElements;
import dev.lockstep.sql.error.InvalidStatementException;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.syntax.Definition;
import java.sql.SQLException;
import java.util.List;

/**
 * Translates {@code COMMENT ON}. A comment on a table or column is stored as an SQL comment in the
 * CREATE TABLE statement. Comments on other objects are discarded.
 */
public final class CommentOn {
  private static final String OPEN = " /* COMMENT ";
  private static final String CLOSE = " */";

  private CommentOn() {}

  /** Returns the equivalent SQLite statements. */
  static List<String> translate(Definition.Comment tree, SchemaReader schema)
      throws InvalidStatementException, SQLException {
    boolean ofColumn = tree.kind() == Definition.ObjectKind.COLUMN;
    String name = tree.object().name();
    SchemaNames.check(tree.object());
    if (!schema.isUsed(name)) {
      throw new InvalidStatementException(
          SqlState.UNDEFINED_TABLE.code(), "no such table, view or index: " + name);
    }
    if (!(ofColumn || tree.kind() == Definition.ObjectKind.TABLE) || !schema.isTable(name)) {
      return List.of(AlterConditions.nothing(schema.unusedName(name + "_comment")));
    }
    TableDefinition present = schema.requireDefinition(name);
    TableElements table = new TableElements(present.sql());
    int anchor =
        ofColumn
            ? table.column(tree.member()).tokens().begin()
            : TableDefinition.open(table.words());
    String comment = tree.text() == null ? "" : OPEN + tree.text().replace("*/", "* /") + CLOSE;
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
  public static int endOfComment(String definition, int begin) {
    return definition.startsWith(OPEN, begin)
        ? definition.indexOf("*/", begin) + "*/".length()
        : begin;
  }
}
