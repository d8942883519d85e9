package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.bind.MentionBinder;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.AccessFunctions;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes {@code current_user} in a folded body mean the owner of the innermost SECURITY DEFINER
 * function. Owners change without the schema, so the statement asks for them when it runs.
 */
final class DefinerUser extends TreeWalker<RuntimeException> {
  private static final Pattern READS_USER = Pattern.compile("(?i)current_(user|role)|has_");
  private static final Pattern ASKS_FOR_RIGHTS =
      Pattern.compile(
          "pg_has_role|has_(any_column|column|database|function|schema|sequence|table)_privilege");

  private final EditedText text;
  private final String user;

  private DefinerUser(String query, String user) {
    this.text = new EditedText(query);
    this.user = user;
  }

  /** Takes the definers that are being folded, outermost first. */
  static String writtenInto(String query, List<Routine> definers, Catalog catalog)
      throws StatementException {
    if (!haveOwners(definers, catalog) || !READS_USER.matcher(query).find()) {
      return query;
    }
    DefinerUser walker = new DefinerUser(query, userOf(definers, catalog));
    walker.statement(ParsedStatement.of(query, Dialect.EXTENDED).tree());
    return walker.text.current();
  }

  /**
   * Returns the condition under which a query's views would see the wrong user, or null if they ask
   * for none. Their text is not the query's, so they get the user of the whole statement.
   */
  static @Nullable String misleads(String query, List<Routine> definers, Catalog catalog)
      throws StatementException, SQLException {
    if (!haveOwners(definers, catalog)) {
      return null;
    }
    ParsedStatement statement = ParsedStatement.of(query, Dialect.EXTENDED);
    ReadSet reads = new ReadSet(catalog);
    reads.add(MentionBinder.of(statement, catalog));
    List<QueryTree.Join> sources = new CallSites(statement, catalog.routines()).namedSources;
    return reads.hasViewOfUser() || sources.stream().anyMatch(DefinerUser::isCatalogOfUser)
        ? userOf(definers, catalog) + " <> current_user"
        : null;
  }

  private static boolean isCatalogOfUser(QueryTree.Join join) {
    return join.source() instanceof QueryTree.Named view
        && (SqlNames.same("information_schema", view.schema())
            || SqlNames.same("pg_sequences", view.name()));
  }

  /** Whether this calls {@code has_table_privilege} or its like without a role. */
  private static boolean asksForOwnRights(Expression node) {
    return node.form() == Expression.Form.CALL
        && ASKS_FOR_RIGHTS.matcher(node.name()).matches()
        && node.operands().size() == (node.isCallOf("has_column_privilege") ? 3 : 2);
  }

  private static boolean haveOwners(List<Routine> definers, Catalog catalog) {
    return !definers.isEmpty() && catalog.options().hasOwners();
  }

  private static String userOf(List<Routine> definers, Catalog catalog) {
    StringJoiner users = new StringJoiner(", ", "coalesce(", ", current_user)");
    for (Routine routine : definers.reversed()) {
      // A routine that is being defined has no object yet.
      for (SchemaObject object : catalog.routines().objects(routine.name())) {
        if (object.routine().sql().equals(routine.sql())) {
          users.add(
              "CAST(%s(%s, %s) AS TEXT)"
                  .formatted(
                      AccessFunctions.DEFINER,
                      object.oid(),
                      Words.string(object.id().storedName())));
        }
      }
    }
    return users.add("NULL").toString();
  }

  @Override
  public void expression(Expression node) {
    super.expression(node);
    if (node.isWord("current_user") || node.isWord("current_role")) {
      text.replace(node.span(), user);
    } else if (asksForOwnRights(node)) {
      Span first = node.operand(0).span();
      text.replace(first, user + ", " + text.current(first));
    }
  }
}
