package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;

/**
 * Comments out the checks that scalar subqueries have one row, while SQLite renames something. A
 * check puts its subquery into a common table, where SQLite misses the names of the outer query.
 */
public final class HiddenRowChecks extends TreeWalker<RuntimeException> {
  private static final String END_OF_CHECK = " FROM (SELECT * FROM lockstep_scalar LIMIT 2)";
  private static final String OPEN = "/*lockstep_hidden ";
  private static final String CLOSE = " lockstep_hidden*/";

  private final EditedText edited;

  private HiddenRowChecks(String stored) {
    edited = new EditedText(stored);
  }

  /** Adds the statements of a rename, between those that hide and restore the checks. */
  public static void around(List<AnalyzedStatement> renaming, String oldName, Workspace workspace)
      throws StatementException, SQLException {
    Overwrite hiding = new Overwrite();
    Overwrite restoring = new Overwrite();
    for (StoredDefinition object : workspace.model().stored("view", "trigger")) {
      String hidden = hiddenIn(object.sql(), oldName);
      if (!hidden.equals(object.sql())) {
        hiding.set(object, Words.string(hidden));
        restoring.set(object, "replace(replace(sql, '%s', ''), '%s', '')".formatted(OPEN, CLOSE));
      }
    }
    hiding.addWithNewVersion(workspace);
    workspace.add(renaming);
    restoring.addTo(workspace);
  }

  private static String hiddenIn(String stored, String oldName) {
    if (!stored.contains(END_OF_CHECK)
        || stored.contains(OPEN)
        || stored.contains(CLOSE)
        || !SqlTexts.tokens(stored).contains(SqlNames.lower(oldName))) {
      return stored;
    }
    HiddenRowChecks checks = new HiddenRowChecks(stored);
    StatementTree tree = SqlParser.tryParse(stored);
    if (tree != null) {
      checks.statement(tree);
    }
    return checks.edited.current();
  }

  @Override
  public void query(QueryTree query) {
    super.query(query);
    if (query.with().size() != 1) {
      return;
    }
    Span subquery = query.with().get(0).query().span();
    String head = edited.original(new Span(query.span().start(), subquery.start()));
    String tail = edited.original(new Span(subquery.end(), query.span().end()));
    if (tail.endsWith(END_OF_CHECK) && !(head + tail).contains("*/")) {
      edited.replace(
          query.span(), OPEN + head + CLOSE + edited.current(subquery) + OPEN + tail + CLOSE);
    }
  }
}
