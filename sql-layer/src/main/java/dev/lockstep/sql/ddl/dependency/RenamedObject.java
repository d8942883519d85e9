package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.ddl.mode.Dependents;
import dev.lockstep.sql.ddl.source.CreateText;
import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.ddl.source.TextChanges;
import dev.lockstep.sql.ddl.split.SchemaObjects;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.feed.Feed;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;

/** Renames an index or a view, which SQLite cannot. */
public record RenamedObject(Rename rename, TextChanges texts, Workspace workspace) {
  /** Adds the statements, and returns false if the name is not that of an index or view. */
  public boolean run() throws StatementException, SQLException {
    SchemaObjects schema = new WrittenObjects(workspace.catalog(), texts, workspace);
    StoredDefinition index = schema.find("index", rename.table());
    StoredDefinition view = schema.find("view", rename.table());
    if (index != null) {
      renameIndex(index, schema);
    } else if (view != null && !Feed.isView(view.sql())) {
      renameView(view);
    } else {
      return false;
    }
    return true;
  }

  /** Changes only the index's entry in the schema, so that no row is read. */
  private void renameIndex(StoredDefinition index, SchemaObjects schema)
      throws StatementException, SQLException {
    for (StoredDefinition user : workspace.model().stored("view", "trigger")) {
      if (Collections.indexOfSubList(
              SqlTexts.tokens(user.sql()), List.of("indexed", "by", SqlNames.lower(index.name())))
          >= 0) {
        throw Dependents.refusal("rename " + index.label(), user.label());
      }
    }
    String name = Words.string(rename.newName());
    if (!SqlNames.same(index.name(), rename.newName())) {
      // SQLite refuses a name that is reserved, or that another client has taken meanwhile.
      workspace.add(workspace.compile("CREATE VIEW " + rename.spelling() + " AS SELECT 1"));
      workspace.addVerbatim("DROP VIEW " + rename.spelling());
    }
    workspace.addVerbatim(Recompilation.requireUnchanged(index));
    for (String statistics : List.of("sqlite_stat1", "sqlite_stat4")) {
      if (schema.catalog().isUsed(statistics)) {
        workspace.addVerbatim(
            "UPDATE main.%s SET idx = %s WHERE idx = %s"
                .formatted(statistics, name, Words.string(index.name())));
      }
    }
    String stored = CreateText.of(index.sql(), Dialect.SQLITE).withName(rename.newName());
    Overwrite overwrite = new Overwrite();
    overwrite.set(index, Words.string(stored) + ", name = " + name);
    overwrite.addWithNewVersion(workspace);
    workspace.catalogChanges().rename(ObjectId.of(index), rename.newName());
    String text = texts.find(index);
    texts.supersede(index.sql());
    if (text != null) {
      texts.record(stored, CreateText.of(text, Dialect.EXTENDED).withName(rename.newName()));
    }
  }

  private void renameView(StoredDefinition view) throws StatementException, SQLException {
    Recompilation all = new Recompilation("rename " + view.label(), texts, workspace);
    all.dropForRename(view, rename);
    workspace.catalogChanges().rename(ObjectId.of(view), rename.newName());
    all.create();
  }
}
