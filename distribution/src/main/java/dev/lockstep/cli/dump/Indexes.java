package dev.lockstep.cli.dump;

import dev.lockstep.importer.dumpformat.Audience;
import dev.lockstep.importer.dumpformat.DumpWriter;
import dev.lockstep.sql.catalog.Exclusions;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EqualNulls;
import dev.lockstep.sql.syntax.ExclusionIndex;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.GinDefinition;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Writes the indexes, and the unique and exclusion constraints that are stored as indexes. */
final class Indexes {
  /** An index with a method such as GIN that stays empty does not record its method. */
  private static final String EMPTY = " WHERE 0 = 1";

  private final Set<String> constraints = new TreeSet<>(SqlNames.ORDER);
  private final DumpedSchema schema;
  private final PostgresText text;
  private final DumpWriter out;
  private final DumpReport report;

  Indexes(
      Snapshot snapshot, DumpedSchema schema, PostgresText text, DumpWriter out, DumpReport report)
      throws SQLException {
    this.schema = schema;
    this.text = text;
    this.out = out;
    this.report = report;
    constraints.addAll(
        snapshot.list(
            "SELECT conrelid::regclass::text, conname FROM pg_constraint WHERE contype = 'u'",
            row -> QualifiedName.beside(schema.stored(row.getString(1)), row.getString(2))));
  }

  void write(Tables tables) throws IOException, SQLException {
    out.gap();
    for (DumpedObject index : schema.all(Kind.INDEX)) {
      DumpedTable table = tables.find(index.table());
      if (table != null) {
        write(index, table, Audience.BOTH);
      } else if (schema.model().materializedView(index.table()) == null) {
        report.leftOut("index " + index.name() + " of a sequence");
      }
    }
  }

  /** Writes the indexes of a materialized view, for those who get the view. */
  void writeOf(DumpedObject view, Audience audience) throws IOException, SQLException {
    for (DumpedObject index : schema.all(Kind.INDEX)) {
      if (SqlNames.same(index.table(), view.name())) {
        write(index, DumpedTable.read(view), audience);
      }
    }
  }

  private void write(DumpedObject index, DumpedTable table, Audience ofTable)
      throws IOException, SQLException {
    Definition.CreateIndex tree = (Definition.CreateIndex) index.tree();
    Words words = Words.of(index.written());
    int open = tree.table().span().endToken(words.tokens());
    ExclusionIndex exclusion = Exclusions.written(index.model());
    GinDefinition gin = GinDefinition.of(index.model().parsedWritten());
    String written = gin == null ? words.text(open, words.size()) : gin.clauses();
    String keys = text.respelled(exclusion == null ? written : exclusion.rule());
    String obstacle = keys.contains(EMPTY) ? "a method such as GIN" : text.obstacleInIndex(keys);
    if (obstacle != null) {
      report.onlyLockstep("index " + index.name() + ", which uses " + obstacle);
    }
    Audience audience = obstacle == null ? ofTable : Audience.LOCKSTEP;
    if (exclusion != null) {
      out.statement(
          audience,
          "ALTER TABLE %s ADD CONSTRAINT %s %s"
              .formatted(table.quotedName(), index.quotedName(), keys));
      return;
    }
    out.statement(
        audience,
        isConstraint(index, tree)
            ? "ALTER TABLE %s ADD CONSTRAINT %s UNIQUE%s %s"
                .formatted(
                    table.quotedName(),
                    index.quotedName(),
                    EqualNulls.clauseOf(index.written()),
                    table.list(columnsOf(tree)))
            : "CREATE %sINDEX %s ON %s %s"
                .formatted(
                    tree.unique() ? "UNIQUE " : "", index.quotedName(), table.quotedName(), keys));
  }

  private boolean isConstraint(DumpedObject index, Definition.CreateIndex tree) {
    return constraints.contains(index.name())
        && tree.unique()
        && tree.key().where() == null
        && tree.key().sortKeys().stream()
            .allMatch(key -> key.operand(0).form() == Expression.Form.COLUMN);
  }

  private static List<String> columnsOf(Definition.CreateIndex tree) {
    return tree.key().sortKeys().stream().map(key -> key.operand(0).name()).toList();
  }
}
