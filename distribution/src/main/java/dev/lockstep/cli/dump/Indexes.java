package dev.lockstep.cli.dump;

import dev.lockstep.cli.dump.format.Audience;
import dev.lockstep.cli.dump.format.DumpWriter;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Writes the indexes, and the unique constraints that ALTER TABLE has added as indexes. */
final class Indexes {
  /** Lockstep keeps an index with a method such as GIN empty, and forgets the method. */
  private static final String EMPTY = " WHERE 0 = 1";

  private final Set<String> constraints = new TreeSet<>(SqlNames.ORDER);
  private final PostgresText text;
  private final DumpWriter out;
  private final DumpReport report;

  Indexes(Snapshot snapshot, PostgresText text, DumpWriter out, DumpReport report)
      throws SQLException {
    this.text = text;
    this.out = out;
    this.report = report;
    constraints.addAll(snapshot.texts("SELECT conname FROM pg_constraint WHERE contype = 'u'"));
  }

  void write(List<DumpedObject> indexes, Tables tables) throws IOException, SQLException {
    out.gap();
    for (DumpedObject index : indexes) {
      DumpedTable table = tables.find(index.table());
      if (table == null) {
        report.leftOut("index " + index.name() + " of a sequence");
        continue;
      }
      Definition.CreateIndex tree = (Definition.CreateIndex) index.tree();
      Words words = Words.of(index.written());
      int open = tree.table().span().endToken(words.tokens());
      String keys = text.respelled(words.text(open, words.size()));
      String obstacle = keys.endsWith(EMPTY) ? "a method such as GIN" : text.obstacleIn(keys);
      if (obstacle != null) {
        report.onlyLockstep("index " + index.name() + ", which uses " + obstacle);
      }
      out.statement(
          obstacle == null ? Audience.BOTH : Audience.LOCKSTEP,
          isConstraint(index, tree)
              ? "ALTER TABLE %s ADD CONSTRAINT %s UNIQUE %s"
                  .formatted(table.quotedName(), index.quotedName(), table.list(columnsOf(tree)))
              : "CREATE %sINDEX %s ON %s %s"
                  .formatted(
                      tree.unique() ? "UNIQUE " : "",
                      index.quotedName(),
                      table.quotedName(),
                      keys));
    }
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
