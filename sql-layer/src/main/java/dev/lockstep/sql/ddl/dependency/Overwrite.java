package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Replaces the stored forms of objects in place, so that their order stays. */
final class Overwrite {
  private final List<String> updates = new ArrayList<>();

  /** Notes an object's new form, as an SQL expression in which {@code sql} is the present one. */
  void set(StoredDefinition object, String expression) {
    updates.add(
        "UPDATE sqlite_schema SET sql = %s WHERE type = '%s' AND name = %s"
            .formatted(expression, object.type(), Words.string(object.name())));
  }

  /** Adds the statements. Earlier DDL of the same request must increment the schema version. */
  void addTo(Workspace workspace) {
    if (!isEmpty()) {
      workspace.addVerbatim("PRAGMA writable_schema = ON");
      updates.forEach(workspace::addVerbatim);
      workspace.addVerbatim("PRAGMA writable_schema = RESET");
    }
  }

  /**
   * Adds the statements after a new schema version, so that other connections and a rollback load
   * the schema again.
   */
  void addWithNewVersion(Workspace workspace) throws StatementException, SQLException {
    if (!isEmpty()) {
      String scratch = Words.name(workspace.catalog().scratchName("rename"));
      workspace.addVerbatim("CREATE TABLE " + scratch + " (unused)");
      workspace.addVerbatim("DROP TABLE " + scratch);
    }
    addTo(workspace);
  }

  boolean isEmpty() {
    return updates.isEmpty();
  }
}
