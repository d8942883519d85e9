package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.syntax.routine.Routine;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The texts of COMMENT ON. */
final class Comments {
  /**
   * @param catalog the view that lists the object
   * @param column the number of a column, or 0 for the object itself
   */
  record Comment(Oid oid, String catalog, int column, String text) {}

  private Comments() {}

  static List<Comment> all(DescribedSchema schema) throws SQLException {
    List<Comment> all = new ArrayList<>();
    for (DescribedTable table : schema.tables()) {
      all.add(new Comment(table.oid(), "pg_class", 0, table.comment(null)));
    }
    for (DescribedColumn column : schema.columns()) {
      DescribedTable table = column.table();
      all.add(
          new Comment(table.oid(), "pg_class", column.position(), table.comment(column.name())));
    }
    Routines routines = schema.catalog().routines();
    for (Routine routine : routines.all()) {
      Oid oid = schema.routines().oidOf(routine);
      all.add(new Comment(oid, "pg_proc", 0, routines.objectOf(routine).comment()));
    }
    all.removeIf(comment -> comment.text() == null);
    return all;
  }

  static View<?> view(DescribedSchema schema) throws SQLException {
    return new View<>(all(schema))
        .oid("objoid", Comment::oid)
        .oid("classoid", comment -> CatalogViews.oidOf(comment.catalog()))
        .number("objsubid", Comment::column)
        .text("description", Comment::text);
  }
}
