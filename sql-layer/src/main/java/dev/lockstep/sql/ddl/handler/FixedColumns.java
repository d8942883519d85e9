package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.bind.MentionBinder;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Mentions;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/** Creates a view whose columns stay the same, although SQLite expands {@code *} at each use. */
record FixedColumns(Workspace workspace, Definer steps) {

  /** Takes the list of the columns' names as it is written, or an empty text. */
  void createView(String name, String columns, String query)
      throws StatementException, SQLException {
    String head = "CREATE VIEW " + SqlNames.quoted(name) + columns + " AS ";
    steps.define(head + query);
    Catalog catalog = workspace.catalog();
    SchemaObject view = catalog.schema().relation(name);
    ParsedStatement written = view.parsedWritten();
    if (written == null) {
      throw Refusal.unsupported("this query is too long to be kept; move parts of it into views");
    }
    List<Mentions.Star> stars = MentionBinder.ofDefinition(view, catalog).layout().stars();
    if (stars.isEmpty()) {
      return;
    }
    EditedText text = new EditedText(written.sql());
    stars.stream()
        .filter(star -> !star.fields().isEmpty())
        .forEach(star -> text.replace(star.span(), listOf(star)));
    Span span = ((Definition.CreateView) written.tree()).query().span();
    String fixed = text.current(span);
    if (stars.stream().anyMatch(star -> star.isLabelled() && star.fields().isEmpty())) {
      fixed = "SELECT %s FROM (%s) AS query".formatted(labelsOf(view, catalog), fixed);
    }
    workspace.addVerbatim(view.drop());
    steps.define(head + fixed);
  }

  private static String listOf(Mentions.Star star) {
    return star.fields().stream()
        .map(field -> SqlNames.quoted(field.source()) + "." + SqlNames.quoted(field.name()))
        .collect(Collectors.joining(", "));
  }

  private static String labelsOf(SchemaObject view, Catalog catalog)
      throws StatementException, SQLException {
    ParsedStatement stored = view.parsedStored();
    String query = ((Definition.CreateView) stored.tree()).query().span().in(stored.sql());
    try {
      return catalog.labels(query).stream().map(SqlNames::quoted).collect(Collectors.joining(", "));
    } catch (InvalidStatementException e) {
      throw e.asRefusal();
    }
  }
}
