package dev.lockstep.sql.ddl.source;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.ddl.type.DeclaredTypes;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.stored.WrittenTexts;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.StatementTree;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The written texts of a database, with the changes of a request that has not run yet. */
public final class TextChanges {
  /** Limits what {@link #addOlderTables} adds to one log entry. */
  private static final int OLDER_CHARACTERS_MAX = 2_000_000;

  /** Has the schema and the texts from before the request. */
  private final Catalog database;

  private final Map<String, String> recorded = new HashMap<>();

  /** The texts that have no update yet, by stored form. */
  private final Map<String, String> pending = new LinkedHashMap<>();

  private int version;
  private boolean prunes;
  private boolean hasOlderTables;

  public TextChanges(Catalog database) {
    this.database = database;
  }

  /** Returns an object's written text, or null if it has none. */
  public String find(StoredDefinition object) throws SQLException {
    return find(object, database.schema());
  }

  /** Returns {@link #find} as a function, which sees later changes too. */
  public SchemaReader.Texts finder() throws SQLException {
    Schema before = database.schema();
    return object -> find(object, before);
  }

  private String find(StoredDefinition object, Schema before) {
    String text = recorded.get(object.sql());
    SchemaObject known = text == null ? before.object(object) : null;
    return known == null || known.hasOwnText() ? text : known.writtenText();
  }

  /** Returns a number that grows whenever a text is recorded. */
  public int version() {
    return version;
  }

  /** Records a text, unless it is too long or could not be read again. */
  public void record(String stored, String written) {
    StatementTree tree =
        WrittenTexts.fits(stored, written) ? SqlTexts.tryParse(written, Dialect.EXTENDED) : null;
    if (tree != null) {
      String shown = DeclaredTypes.withShownNames(written, tree);
      recorded.put(stored, shown);
      pending.put(stored, shown);
      version++;
    }
  }

  /** Records the text of a CREATE statement that was translated to the given statements. */
  public void record(CreateText written, List<AnalyzedStatement> translation) {
    CreateText stored = written.translationIn(translation);
    if (stored != null) {
      record(stored.sql(), TableText.withoutTypeChecks(stored.withBody(written.body())));
    }
  }

  /** Lets the stored form of a table, without its type checks, stand in for an unknown text. */
  public void recordDerived(String stored) {
    String plain = TableText.withoutTypeChecks(stored);
    if (!plain.equals(stored)) {
      record(stored, plain);
    }
  }

  /** Derives texts for the existing tables, if the database has never had any. */
  public void addOlderTables() throws SQLException {
    if (hasOlderTables || database.isUsed(WrittenTexts.TABLE)) {
      return;
    }
    hasOlderTables = true;
    long characters = 0;
    for (StoredDefinition table : database.schema().stored("table")) {
      characters += table.sql().length();
      if (characters <= OLDER_CHARACTERS_MAX) {
        recordDerived(table.sql());
      }
    }
  }

  /** Forgets the pending text of a stored form that is replaced. */
  public void supersede(String stored) {
    pending.remove(stored);
    prune();
  }

  /** Asks for the removal of texts whose objects are gone. */
  public void prune() {
    prunes = true;
  }

  /** Returns the SQL for the changes since the last call. */
  public List<String> takeUpdates() {
    List<String> updates = new ArrayList<>();
    pending.forEach((stored, written) -> updates.add(WrittenTexts.store(stored, written)));
    if (prunes) {
      updates.add(WrittenTexts.PRUNE);
    }
    pending.clear();
    prunes = false;
    return updates;
  }
}
