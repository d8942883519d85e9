package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.bind.MentionBinder;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.pipeline.statement.Actor;
import dev.lockstep.sql.pipeline.statement.Need;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The query of a view, folded under its reader's path. It takes the place of a view whose stored
 * form has other objects.
 *
 * @param source the entry of FROM that names the view
 * @param rights what the reader needs. That includes the view's tables, because a subquery is no
 *     security barrier
 */
record InlinedView(
    QueryTree.Join source, String name, ParsedStatement query, BodyRights rights, Catalog catalog) {

  static InlinedView of(QueryTree.Join source, Namespace reader, FunctionFolding folding)
      throws StatementException, SQLException {
    SchemaObject view = reader.schema().relation(((QueryTree.Named) source.source()).name());
    try {
      String folded = folding.foldDefinition(view, reader.using(view.name()));
      Definition.CreateView tree =
          (Definition.CreateView) ParsedStatement.of(folded, Dialect.EXTENDED).tree();
      ParsedStatement query = ParsedStatement.of(tree.query().span().in(folded), Dialect.EXTENDED);
      BodyRights rights = folding.rights();
      if (view.kind() == SchemaObject.Kind.VIEW) {
        rights.add(RequiredRights.toName(view.name()));
        rights.add(RequiredRights.of(new Need.ToSelectAlone(SqlNames.lower(view.name()))));
      }
      rights.addQuery(
          view.parsedWritten(),
          MentionBinder.of(view.parsedWritten(), folding.catalog()),
          Actor.CALLER);
      return new InlinedView(source, view.name(), query, rights, folding.catalog());
    } catch (StatementException e) {
      throw e.withoutPlace();
    }
  }

  /** Puts the query into a statement, none of whose common tables may capture a name. */
  void replace(ParsedStatement statement, List<QueryTree.CommonTable> commonTables, EditedText text)
      throws StatementException, SQLException {
    ReadSet reads = new ReadSet(catalog);
    reads.add(MentionBinder.of(query, catalog));
    reads.refuseHiding(commonTables);
    String columns =
        catalog.columnsOf(name).stream()
            .map(column -> SqlNames.quoted(column.name()))
            .collect(Collectors.joining(", "));
    String subquery =
        "(SELECT * FROM (%s) AS lockstep_view (%s))".formatted(query.sql(), columns)
            + (source.alias() == null ? " AS " + SqlNames.quoted(name) : "");
    Fragment sql = Fragment.of(statement.sql());
    Words.Range tokens = sql.words().range(((QueryTree.Named) source.source()).span());
    boolean isTable = sql.words().are(tokens.begin() - 1, "TABLE");
    boolean isOnly = sql.words().are(tokens.begin() - 1, "ONLY");
    text.replace(
        sql.span(tokens.begin() - (isTable || isOnly ? 1 : 0), tokens.end() - 1),
        isTable ? "SELECT * FROM " + subquery : subquery);
  }
}
