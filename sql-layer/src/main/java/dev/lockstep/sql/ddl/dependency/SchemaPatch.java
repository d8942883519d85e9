package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.ddl.hint.Hints;
import dev.lockstep.sql.ddl.source.TableMerge;
import dev.lockstep.sql.ddl.source.TextChanges;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Overwrites parts of stored forms and written texts, without visiting a row. The caller must know
 * that the rows and index entries fit the new definitions.
 */
public record SchemaPatch(TextChanges texts, Workspace workspace) {
  /** Edits the stored forms and the written texts of all objects. */
  public void editAll(UnaryOperator<String> ofStored, UnaryOperator<String> ofWritten)
      throws StatementException, SQLException {
    Overwrite overwrite = new Overwrite();
    for (StoredDefinition object : workspace.objects()) {
      String text = texts.find(object);
      set(
          object,
          ofStored.apply(object.sql()),
          text == null ? null : ofWritten.apply(text),
          overwrite);
    }
    finish(overwrite);
  }

  /** Gives one object another stored form, and keeps its written text. */
  public void set(StoredDefinition object, String stored) throws StatementException, SQLException {
    set(object, stored, texts.find(object));
  }

  /** Gives a table another stored form, and carries the difference over to its written text. */
  public void merge(StoredDefinition table, String stored) throws StatementException, SQLException {
    set(table, stored, new TableMerge(table.sql(), texts.find(table), stored).text());
  }

  /** Gives one object another stored form and written text. The text may be null. */
  public void set(StoredDefinition object, String stored, String written)
      throws StatementException, SQLException {
    Overwrite overwrite = new Overwrite();
    set(object, stored, written, overwrite);
    finish(overwrite);
  }

  /** Adds a statement without effect, because each definition needs one for its result. */
  public void doNothing() throws StatementException, SQLException {
    workspace.addVerbatim("DROP INDEX IF EXISTS " + scratchName());
  }

  /** Adds a statement whose only effect is a warning. */
  public void warn(String warning) {
    workspace.add(new Hints("", List.of(warning)).addedTo(List.of()));
  }

  /** Raises the schema version, so that other connections read the definitions again. */
  public void raiseVersion() throws StatementException, SQLException {
    raiseVersion(scratchName());
  }

  private void raiseVersion(String scratch) {
    workspace.addVerbatim("CREATE TABLE " + scratch + " (found)");
    workspace.addVerbatim("DROP TABLE " + scratch);
  }

  private String scratchName() throws StatementException, SQLException {
    return Words.name(workspace.catalog().scratchName("patch"));
  }

  private void set(StoredDefinition object, String stored, String written, Overwrite overwrite)
      throws SQLException {
    boolean changes = !stored.equals(object.sql());
    if (changes) {
      overwrite.set(
          object,
          "CASE sql WHEN %s THEN %s ELSE lockstep_error(%s) END"
              .formatted(
                  Words.string(object.sql()),
                  Words.string(stored),
                  Words.string(object.label() + " was altered meanwhile; try again")));
      texts.supersede(object.sql());
    }
    if (written != null && (changes || !written.equals(texts.find(object)))) {
      texts.record(stored, written);
    }
  }

  private void finish(Overwrite overwrite) throws StatementException, SQLException {
    if (overwrite.isEmpty()) {
      return;
    }
    String scratch = scratchName();
    overwrite.addTo(workspace);
    raiseVersion(scratch);
    // A definition that SQLite cannot load must fail here, on the copy of the schema.
    workspace.schema();
  }
}
