package dev.lockstep.cli.dump;

import dev.lockstep.importer.dumpformat.Audience;
import dev.lockstep.importer.dumpformat.DumpWriter;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.io.IOException;
import java.sql.SQLException;

/** Writes the comments on tables, views and their columns. */
final class Comments {
  private static final String COMMENTS =
      """
      SELECT d.objoid::regclass::text, a.attname, d.description FROM pg_description AS d
      LEFT JOIN pg_attribute AS a ON a.attrelid = d.objoid AND a.attnum = d.objsubid
      WHERE d.classoid = 'pg_class'::regclass ORDER BY 1, d.objsubid\
      """;

  /** A comment. The column is null for that of the table or view itself. */
  private record Comment(String relation, String column, String text) {}

  private Comments() {}

  static void write(Snapshot snapshot, DumpedSchema schema, ViewsAndRoutines views, DumpWriter out)
      throws IOException, SQLException {
    out.gap();
    for (Comment comment :
        snapshot.list(
            COMMENTS,
            row ->
                new Comment(schema.stored(row.getString(1)), row.getString(2), row.getString(3)))) {
      DumpedObject relation = schema.relation(comment.relation());
      if (relation == null) {
        continue;
      }
      Audience audience =
          relation.kind() == SchemaObject.Kind.TABLE ? Audience.BOTH : views.audienceOf(relation);
      String kind = relation.materialized() == null ? relation.kind().name() : "MATERIALIZED VIEW";
      String subject =
          comment.column() == null
              ? kind + " " + relation.quotedName()
              : "COLUMN " + relation.quotedName() + "." + SqlNames.quoted(comment.column());
      if (audience != null) {
        out.statement(audience, "COMMENT ON " + subject + " IS " + Words.string(comment.text()));
      }
    }
  }
}
