package dev.lockstep.importer.sqlite;

import dev.lockstep.sql.catalog.MaterializedView;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.ddl.source.ExportedCatalog;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The materialized views of a backup. Each is a table and a view there. An import creates it from
 * the view, and computes its rows anew.
 */
final class MaterializedViews {
  private final Schema source;

  MaterializedViews(Connection file) throws SQLException {
    source =
        SqlMode.hasMarkerView(file)
            ? new SchemaReader().read(file, ExportedCatalog.read(file), stored -> null)
            : Schema.EMPTY;
  }

  /** Whether an object is the table of a materialized view, or an index of it. */
  boolean isPart(SchemaObject object) {
    return source.materializedView(object.table()) != null;
  }

  /** Returns the name by which other views read an object. */
  String nameOf(SchemaObject object) {
    MaterializedView view = withQuery(object);
    return view == null ? object.name() : view.name();
  }

  /** Returns the materialized view whose query an object is, or null. */
  private MaterializedView withQuery(SchemaObject object) {
    return source.materializedViews().stream()
        .filter(view -> object.type().equals("view") && view.query().name().equals(object.name()))
        .findAny()
        .orElse(null);
  }

  /** Returns the statements that take the place of a query's view, and none for other objects. */
  List<String> creation(SchemaObject object) {
    MaterializedView view = withQuery(object);
    if (view == null) {
      return List.of();
    }
    String name = SqlNames.quoted(view.name());
    List<String> columns = view.table().columns().stream().map(each -> each.name()).toList();
    List<String> statements = new ArrayList<>();
    statements.add(
        "CREATE MATERIALIZED VIEW %s (%s) AS %s WITH NO DATA"
            .formatted(
                name,
                columns.stream().map(SqlNames::quoted).collect(Collectors.joining(", ")),
                ((Definition.CreateView) object.tree()).query().span().in(object.sql())));
    addComment("MATERIALIZED VIEW " + name, view.table().comment(), statements);
    for (String column : columns) {
      String subject = "COLUMN " + name + "." + SqlNames.quoted(column);
      addComment(subject, view.table().comment(column), statements);
    }
    return statements;
  }

  private static void addComment(String subject, String text, List<String> statements) {
    if (text != null) {
      statements.add("COMMENT ON " + subject + " IS " + Words.string(text));
    }
  }

  /** Returns the statements that fill the views among some objects, in their order. */
  List<String> refreshes(List<SchemaObject> objects) {
    return objects.stream()
        .map(this::withQuery)
        .filter(view -> view != null && view.canBeRestored(source))
        .map(view -> "REFRESH MATERIALIZED VIEW " + SqlNames.quoted(view.name()))
        .toList();
  }
}
