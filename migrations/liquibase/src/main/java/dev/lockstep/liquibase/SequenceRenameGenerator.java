package dev.lockstep.liquibase;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import liquibase.database.Database;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.exception.ValidationErrors;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.RenameSequenceGenerator;
import liquibase.statement.core.RenameSequenceStatement;

/** Renames a sequence, also in the column defaults that use it. */
public final class SequenceRenameGenerator extends LockstepGenerator<RenameSequenceStatement> {
  @Override
  List<String> sql(RenameSequenceStatement statement, Database database) {
    StoredSchema schema = new StoredSchema(database);
    String name = statement.getOldSequenceName();
    if (schema.sequences().stream().noneMatch(name::equalsIgnoreCase)) {
      throw new UnexpectedLiquibaseException("no such sequence: " + name);
    }
    Pattern call =
        Pattern.compile(
            "(?i)nextval\\s*\\(\\s*'(\\w+\\.)?[\"`]?" + Pattern.quote(name) + "[\"`]?'");
    for (String type : List.of("trigger", "view")) {
      for (StoredSchema.Definition user : schema.definitions(type)) {
        if (call.matcher(user.sql()).find()) {
          throw new UnexpectedLiquibaseException(
              "cannot rename sequence " + name + "; first drop what uses it: " + user.name());
        }
      }
    }
    String newCall =
        Matcher.quoteReplacement("nextval(" + SqlTokens.literal(statement.getNewSequenceName()));
    List<String> sql = new ArrayList<>();
    sql.add(
        "ALTER TABLE "
            + SqlTokens.quoted(name)
            + " RENAME TO "
            + SqlTokens.quoted(statement.getNewSequenceName()));
    for (List<String> column :
        schema.rows(
            "SELECT t.name, c.name, c.dflt_value FROM sqlite_schema t, pragma_table_info(t.name) c"
                + " WHERE t.type = 'table' AND c.dflt_value IS NOT NULL")) {
      Matcher value = call.matcher(column.get(2));
      if (value.find()) {
        sql.add(
            LockstepDatabase.alterColumn(database, column.get(0), column.get(1))
                + " SET DEFAULT ("
                + value.replaceAll(newCall)
                + ")");
      }
    }
    return sql;
  }

  @Override
  public ValidationErrors validate(
      RenameSequenceStatement statement,
      Database database,
      SqlGeneratorChain<RenameSequenceStatement> chain) {
    return LockstepDatabase.requireConnected(
        database,
        new RenameSequenceGenerator().validate(statement, database, chain),
        "rename a sequence");
  }

  /** The SQL depends on the present defaults, which a script cannot know. */
  @Override
  public boolean generateStatementsIsVolatile(Database database) {
    return LockstepDatabase.isConnected(database);
  }
}
