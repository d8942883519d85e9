package dev.lockstep.liquibase;

import java.util.ArrayList;
import java.util.List;
import liquibase.database.Database;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.statement.core.RenameViewStatement;

/** Renames a view by creating it anew, because SQLite renames only tables. */
public final class ViewRenameGenerator extends LockstepGenerator<RenameViewStatement> {
  @Override
  List<String> sql(RenameViewStatement statement, Database database) {
    StoredSchema schema = new StoredSchema(database);
    String name = statement.getOldViewName();
    String definition =
        schema
            .writtenView(name)
            .orElseThrow(() -> new UnexpectedLiquibaseException("no such view: " + name));
    List<String> dependents = new ArrayList<>(schema.viewsOn(name));
    for (StoredSchema.Definition trigger : schema.definitions("trigger")) {
      if (trigger.table().equalsIgnoreCase(name) || SqlTokens.of(trigger.sql()).selectsFrom(name)) {
        dependents.add(trigger.name());
      }
    }
    if (!dependents.isEmpty()) {
      throw new UnexpectedLiquibaseException(
          "cannot rename view "
              + name
              + "; first drop what uses it: "
              + String.join(", ", dependents));
    }
    // Every view comes back as CREATE VIEW, its name, and the rest as it was written.
    String rest = definition.substring(SqlTokens.of(definition).tokens().get(2).end());
    return List.of(
        "CREATE VIEW " + SqlTokens.quoted(statement.getNewViewName()) + rest,
        "DROP VIEW " + SqlTokens.quoted(name));
  }

  /** The SQL contains the view's present definition, which a script cannot know. */
  @Override
  public boolean generateStatementsIsVolatile(Database database) {
    return true;
  }
}
