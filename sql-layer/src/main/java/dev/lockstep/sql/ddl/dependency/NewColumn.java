package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.ddl.mode.Dependents;
import dev.lockstep.sql.ddl.source.CreateText;
import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.ddl.source.TextChanges;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;

/**
 * Recompiles the objects that become outdated when a table gets a column of a new name. A trigger
 * may convert its values for a dropped column of that name, and a translated view may rely on the
 * number of columns that its {@code *} had.
 */
public final class NewColumn {
  private NewColumn() {}

  /** Recompiles those of the objects that need it, and whose written text is valid. */
  public static void recompileUsers(
      String table,
      String column,
      List<StoredDefinition> objects,
      TextChanges texts,
      Workspace workspace)
      throws SQLException {
    Overwrite overwrite = new Overwrite();
    for (StoredDefinition object : objects) {
      String text = mayBeOutdated(object, table, column, workspace) ? texts.find(object) : null;
      if (text == null || SqlTexts.hasGeneratedCode(text)) {
        continue;
      }
      String stored = recompiled(object, text, workspace);
      if (!SqlTexts.areAlike(stored, object.sql())) {
        overwrite.set(object, Words.string(stored));
        texts.supersede(object.sql());
        texts.record(stored, text);
      }
    }
    overwrite.addTo(workspace);
  }

  private static boolean mayBeOutdated(
      StoredDefinition object, String table, String column, Workspace workspace)
      throws SQLException {
    try {
      return switch (object.type()) {
        case "trigger" -> Dependents.reliesOn(object, table, column);
        case "view" ->
            Dependents.reliesOn(object, table, column)
                && !workspace.catalog().compiles("SELECT 1 FROM " + Words.name(object.name()));
        default -> false;
      };
    } catch (StatementException tooDeepToParse) {
      return false;
    }
  }

  /** Returns the present form if the text is invalid, as it may be in the middle of a migration. */
  static String recompiled(StoredDefinition object, String text, Workspace workspace)
      throws SQLException {
    String copy = CreateText.of(text, Dialect.EXTENDED).withName(object.name() + SqlNames.SCRATCH);
    try {
      CreateText compiled =
          CreateText.of(workspace.recompile(object, copy).get(0).sql(), Dialect.SQLITE);
      CreateText present = CreateText.of(object.sql(), Dialect.SQLITE);
      return compiled == null ? object.sql() : present.withBody(compiled.body());
    } catch (StatementException invalid) {
      return object.sql();
    }
  }
}
