package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.catalog.ClientDialect;
import dev.lockstep.sql.ddl.source.CreateText;
import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;

/**
 * The renaming of a table or column, as it applies to written texts.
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

  /**
   * Returns a written text with the new name. SQLite has renamed the stored form by its own rules,
   * so the result for a view, trigger or index is compiled and compared with that form.
   *
   * @return null if they differ
   */
  public String applyTo(String written, StoredDefinition renamed, Workspace workspace)
      throws StatementException, SQLException {
    Occurrences occurrences = Occurrences.in(written, this, workspace.catalog());
    String text = occurrences.replaced(false);
    if (renamed.type().equals("table") || compilesTo(text, renamed, workspace)) {
      return text;
    }
    // The translation may have given result columns aliases, which keep the old name.
    text = occurrences.replaced(true);
    return compilesTo(text, renamed, workspace) ? text : null;
  }

  private boolean compilesTo(String text, StoredDefinition stored, Workspace workspace)
      throws SQLException {
    CreateText written = CreateText.of(text, Dialect.EXTENDED);
    if (written == null) {
      return false;
    }
    String copy = written.withName(stored.name() + SqlNames.SCRATCH);
    for (ClientDialect dialect : ClientDialect.values()) {
      try {
        if (comparable(workspace.compile(copy, dialect).get(0).sql())
            .equals(comparable(stored.sql()))) {
          return true;
        }
      } catch (StatementException e) {
        // The object's author may have had another dialect.
      }
    }
    return false;
  }

  /**
   * Returns the tokens of a definition's body, without strings and the labels of expressions.
   * SQLite leaves former names in generated error messages and labels.
   */
  private List<String> comparable(String definition) {
    List<String> names = List.of(SqlNames.lower(oldName()), SqlNames.lower(newName()));
    return SqlTexts.tokens(CreateText.of(definition, Dialect.SQLITE).body()).stream()
        .filter(token -> names.contains(token) || token.matches("\\w+|."))
        .toList();
  }
}
