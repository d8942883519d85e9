package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.AccessFunctions;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * Makes {@code current_user} in a folded body mean the owner of the innermost SECURITY DEFINER
 * function. Owners change without the schema, so the statement asks for them when it runs.
 */
final class DefinerUser extends TreeWalker<RuntimeException> {
  private static final Pattern READS_USER = Pattern.compile("(?i)current_(user|role)");

  private final EditedText text;
  private final String user;

  private DefinerUser(String query, String user) {
    this.text = new EditedText(query);
    this.user = user;
  }

  /** Takes the functions that are being folded, outermost first. */
  static String writtenInto(String query, List<Routine> stack, Catalog catalog)
      throws StatementException {
    if (stack.stream().noneMatch(Routine::isSecurityDefiner)
        || !catalog.options().hasOwners()
        || !READS_USER.matcher(query).find()) {
      return query;
    }
    StringJoiner users = new StringJoiner(", ", "coalesce(", ", current_user)");
    for (Routine routine : stack.reversed()) {
      // A routine that is being defined has no object yet.
      for (SchemaObject object : catalog.routines().objects(routine.name())) {
        if (routine.isSecurityDefiner() && object.routine().sql().equals(routine.sql())) {
          users.add(
              "CAST(%s(%s, %s) AS TEXT)"
                  .formatted(
                      AccessFunctions.DEFINER,
                      object.oid(),
                      Words.string(object.id().storedName())));
        }
      }
    }
    DefinerUser walker = new DefinerUser(query, users.add("NULL").toString());
    walker.statement(ParsedStatement.of(query, Dialect.EXTENDED).tree());
    return walker.text.current();
  }

  @Override
  public void expression(Expression node) {
    super.expression(node);
    if (node.isWord("current_user") || node.isWord("current_role")) {
      text.replace(node.span(), user);
    }
  }
}
