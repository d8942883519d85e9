package dev.lockstep.sql.catalog;

import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.List;

/**
 * A materialized view. SQLite has an ordinary table with its rows, and an ordinary view with its
 * query, so both follow DDL like any other. Only the stored catalog ties them together.
 *
 * @param table has the name of the materialized view, and owns the query
 */
public record MaterializedView(SchemaObject table, SchemaObject query) {
  public String name() {
    return table.name();
  }

  /** False after WITH NO DATA, until the next REFRESH. */
  public boolean isPopulated() {
    return query.kind() == Kind.MATERIALIZED_QUERY;
  }

  /** Whether an import refreshes the view: it and all that it may read are populated. */
  public boolean canBeRestored(Schema schema) {
    List<SchemaObject> read = new ArrayList<>(List.of(query));
    for (int i = 0; i < read.size(); i++) {
      for (SchemaObject used : schema.dependenciesOf(read.get(i))) {
        MaterializedView other = schema.materializedView(used.name());
        SchemaObject next = other == null ? used : other.query();
        if (next.kind().isQuery() && !read.contains(next)) {
          read.add(next);
        }
      }
    }
    return read.stream().noneMatch(each -> each.kind() == Kind.UNPOPULATED_QUERY);
  }

  /** Returns a query for the rows that the view should have. */
  public String reading() {
    return "SELECT * FROM " + SqlNames.quoted(query.name());
  }

  /** Returns the first statement of a REFRESH. */
  public String emptying() {
    return "DELETE FROM " + SqlNames.quoted(name());
  }

  /** Returns the second statement of a REFRESH. */
  public String filling() {
    return "INSERT INTO " + SqlNames.quoted(name()) + " " + reading();
  }
}
