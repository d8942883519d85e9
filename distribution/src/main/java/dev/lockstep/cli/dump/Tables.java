package dev.lockstep.cli.dump;

import dev.lockstep.importer.dumpformat.Audience;
import dev.lockstep.importer.dumpformat.DumpWriter;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/**
 * The ordinary tables of a database in the standard mode. A table that PostgreSQL cannot have as it
 * is gets a definition for each of the two systems.
 */
final class Tables {
  private final Map<String, DumpedTable> tables = new TreeMap<>(SqlNames.ORDER);
  private final Snapshot snapshot;
  private final ColumnTypes types;
  private final PostgresText text;
  private final Sequences sequences;
  private final DumpWriter out;
  private final DumpReport report;

  Tables(
      Snapshot snapshot,
      DumpedSchema schema,
      PostgresText text,
      Sequences sequences,
      DumpWriter out,
      DumpReport report)
      throws SQLException {
    this.snapshot = snapshot;
    this.types = new ColumnTypes(schema);
    this.text = text;
    this.sequences = sequences;
    this.out = out;
    this.report = report;
    for (DumpedObject table : schema.all(Kind.TABLE)) {
      tables.put(table.name(), DumpedTable.read(table));
    }
  }

  Collection<DumpedTable> all() {
    return tables.values();
  }

  /** Returns a table, or null. */
  DumpedTable find(String name) {
    return tables.get(name);
  }

  void writeDefinitions() throws IOException, SQLException {
    for (DumpedTable table : tables.values()) {
      CreateTable create =
          new CreateTable(table, hasWideKey(table), types, text, sequences, report);
      String forLockstep = create.sql(false);
      String forPostgres = create.sql(true);
      out.gap();
      if (forLockstep.equals(forPostgres)) {
        out.statement(Audience.BOTH, forLockstep);
      } else {
        out.statement(Audience.POSTGRESQL, forPostgres);
        out.statement(Audience.LOCKSTEP, forLockstep);
      }
      sequences.writeOwnership(table);
    }
  }

  /** Whether an INTEGER key uses the 64 bits that it has here, but not in PostgreSQL. */
  private boolean hasWideKey(DumpedTable table) throws SQLException {
    String key = table.stored().rowidAlias();
    String query = "SELECT 1 FROM %1$s WHERE %2$s > 2147483646 OR %2$s < -2147483648 LIMIT 1";
    return key != null
        && !snapshot.texts(query.formatted(table.quotedName(), SqlNames.quoted(key))).isEmpty();
  }
}
