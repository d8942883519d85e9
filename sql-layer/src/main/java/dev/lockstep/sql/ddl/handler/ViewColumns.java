package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/** Completes a view's list of names. PostgreSQL lets it end early, but SQLite needs all. */
record ViewColumns(Workspace workspace) {
  /** Returns the definition, in which the columns after the end of the list have their labels. */
  ParsedStatement completed(String sql, Definition.CreateView view)
      throws StatementException, SQLException {
    ParsedStatement written = new ParsedStatement(sql, view);
    List<String> labels =
        view.columns().isEmpty() ? List.of() : labelsOf(view.query().span().in(sql));
    if (labels.size() <= view.columns().size()) {
      return written;
    }
    Words words = Words.of(sql);
    int end = words.close(words.range(view.head().name().span()).end());
    String rest =
        labels.stream()
            .skip(view.columns().size())
            .map(label -> ", " + SqlNames.quoted(label))
            .collect(Collectors.joining());
    return written.withText(words.replaceEach(i -> i == end ? rest + ")" : null), Dialect.EXTENDED);
  }

  /** Returns the columns of a view without a list, or none if the query is invalid. */
  private List<String> labelsOf(String query) throws StatementException, SQLException {
    Catalog catalog = workspace.catalog();
    String unnamed = "CREATE VIEW " + Words.name(catalog.unusedName("$labels")) + " AS " + query;
    try {
      String stored = workspace.compile(unnamed).get(0).sql();
      return SqlParser.tryParse(stored) instanceof Definition.CreateView view
          ? catalog.labels(view.query().span().in(stored))
          : List.of();
    } catch (StatementException | InvalidStatementException e) {
      // The view's own translation reports the error, with its place.
      return List.of();
    }
  }
}
