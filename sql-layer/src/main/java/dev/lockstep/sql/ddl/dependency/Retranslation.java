package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.ddl.source.CreateText;
import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;

/** Translates the text of a view, trigger or index while the object exists. */
final class Retranslation {
  private Retranslation() {}

  /** Returns the stored form that the object would get now, or null if its text is invalid. */
  static String of(StoredDefinition object, String text, Workspace workspace) throws SQLException {
    String copy = CreateText.of(text, Dialect.EXTENDED).withName(object.name() + SqlNames.SCRATCH);
    try {
      CreateText compiled = CreateText.of(workspace.compile(copy).get(0).sql(), Dialect.SQLITE);
      CreateText present = CreateText.of(object.sql(), Dialect.SQLITE);
      return compiled == null || present == null ? null : present.withBody(compiled.body());
    } catch (StatementException invalid) {
      return null;
    }
  }

  /**
   * Refuses a view or trigger that still has the translation of an earlier release, because its
   * text could mean something else now. Only the {@link Migration} may translate that again.
   */
  static void requirePresentMeaning(StoredDefinition object, String text, Workspace workspace)
      throws StatementException, SQLException {
    SchemaObject known = workspace.model().object(object);
    if (object.type().equals("index") || known.row().hasPresentDialect()) {
      return;
    }
    String stored = of(object, text, workspace);
    if (stored == null
        || !SqlTexts.areAlike(stored, object.sql())
        || OldText.dependsOnJoinOrder(known)) {
      throw Refusal.of(
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          object.label()
              + " has the translation of an earlier release, and could change its meaning; finish"
              + " the upgrade of all nodes, or drop it and create it again");
    }
  }
}
