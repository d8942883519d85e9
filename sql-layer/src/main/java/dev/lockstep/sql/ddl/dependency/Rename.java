package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;

/**
 * The renaming of a table or column.
 *
 * @param column null if the table is renamed
 * @param spelling the new name as the user wrote it, with its quotes
 */
public record Rename(String table, String column, String spelling) {
  /** Returns null unless the statement's only action renames something. */
  public static Rename of(Definition.AlterTable alter, String sql) {
    Words words = Words.of(sql);
    int last = words.size() - 1;
    String spelling =
        words.tokens().get(last).isName()
            ? words.text(last, last + 1)
            : SqlNames.quoted(words.unquoted(last));
    Alteration action = alter.actions().get(0);
    if (action instanceof Alteration.RenameColumn rename) {
      return new Rename(alter.name().name(), rename.column(), spelling);
    }
    return action instanceof Alteration.RenameTable
        ? new Rename(alter.name().name(), null, spelling)
        : null;
  }

  public String oldName() {
    return column == null ? table : column;
  }

  public String newName() {
    return Words.of(spelling).unquoted(0);
  }

  /** Returns the name that an object has afterwards. */
  public String nameOf(StoredDefinition object) {
    return column == null && object.type().equals("table") && SqlNames.same(table, object.name())
        ? newName()
        : object.name();
  }
}
