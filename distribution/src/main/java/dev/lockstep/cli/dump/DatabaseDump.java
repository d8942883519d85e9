package dev.lockstep.cli.dump;

import dev.lockstep.importer.api.Progress;
import dev.lockstep.importer.dumpformat.Audience;
import dev.lockstep.importer.dumpformat.DumpFrame;
import dev.lockstep.importer.dumpformat.DumpWriter;
import dev.lockstep.importer.dumpformat.GuardSettings;
import dev.lockstep.importer.shared.Counter;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.QualifiedText;
import java.io.IOException;
import java.io.Writer;
import java.sql.SQLException;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Writes the parts of a dump in the order in which they are loaded. Indexes, foreign keys and
 * triggers follow the rows, so the order of the rows does not matter, and no trigger fires again.
 */
final class DatabaseDump {
  private final Snapshot snapshot;
  private final DumpReport report = new DumpReport();
  private final DumpedSchema schema;
  private final DumpWriter out;
  private final TableRows rows;
  private final RightsFlags flags;

  private DatabaseDump(Snapshot snapshot, RightsFlags flags, Writer writer, Progress progress)
      throws IOException, SQLException {
    this.snapshot = snapshot;
    this.schema = new DumpedSchema(snapshot, report);
    this.out =
        new DumpWriter(
            writer,
            DumpFrame.newest(snapshot.isStandardMode(), snapshot.hasRights()),
            new QualifiedText(schema.schemas()),
            snapshot.isStandardMode()
                ? new QuotedReferences(schema)::in
                : UnaryOperator.identity());
    this.rows = new TableRows(snapshot, out, report, progress);
    this.flags = flags;
  }

  /** Writes a dump, and returns the report for the user. */
  static String write(Snapshot snapshot, RightsFlags flags, Writer writer, Progress progress)
      throws IOException, SQLException {
    DatabaseDump dump = new DatabaseDump(snapshot, flags, writer, progress);
    if (snapshot.isStandardMode()) {
      dump.writeStandardMode();
    } else {
      dump.writeSqliteMode();
    }
    dump.out.finish();
    return QualifiedName.inMessage(dump.report.text(snapshot.isStandardMode()));
  }

  private void writeStandardMode() throws IOException, SQLException {
    PostgresText text = new PostgresText(schema);
    Sequences sequences = new Sequences(snapshot, schema, out);
    Tables tables = new Tables(snapshot, schema, text, sequences, out, report);
    Preamble.write(schema, GuardSettings.of(snapshot.connection()), text, out);
    sequences.writeDefinitions(tables.all());
    ViewsAndRoutines views = new ViewsAndRoutines(snapshot, schema, text, out, report);
    views.writeCalledBy(schema.all(Kind.TABLE, Kind.INDEX));
    tables.writeDefinitions();
    // A full-text table or an R*Tree often refers to the rows of another table by their rowids.
    boolean keepsRowids = !schema.all(Kind.VIRTUAL_TABLE).isEmpty();
    for (DumpedTable table : tables.all()) {
      rows.write(table, keepsRowids);
    }
    sequences.writeNextNumbers();
    writeVirtualTables(Audience.LOCKSTEP);
    Indexes indexes = new Indexes(snapshot, schema, text, out, report);
    indexes.write(tables);
    new LateConstraints(snapshot, text, tables, out, report).write();
    writeCommon(Audience.LOCKSTEP);
    views.write();
    writeRebuilds(Audience.LOCKSTEP);
    for (DumpedObject view : views.materialized()) {
      indexes.writeOf(view, views.audienceOf(view));
      if (view.materialized().canBeRestored(schema.model())) {
        out.statement(views.audienceOf(view), "REFRESH MATERIALIZED VIEW " + view.quotedName());
      }
    }
    Comments.write(snapshot, schema, views, out);
    Triggers.write(schema, views, out, report);
    rights().write(OwnedObject.allOf(schema, views::audienceOf), sequences);
    out.gap();
    out.statement(Audience.POSTGRESQL, "COMMIT");
  }

  /** Definitions stay as they are. The import switches foreign keys off while it loads the rows. */
  private void writeSqliteMode() throws IOException, SQLException {
    List<DumpedObject> tables = schema.all(Kind.TABLE, Kind.SEQUENCE);
    for (DumpedObject table : tables) {
      out.gap();
      out.statement(Audience.BOTH, table.stored());
      rows.write(DumpedTable.read(table), /* keepsRowids= */ true);
    }
    writeVirtualTables(Audience.BOTH);
    out.gap();
    for (Counter counter : Sequences.counters(snapshot, schema)) {
      for (String sql : counter.statements()) {
        out.statement(Audience.BOTH, sql);
      }
    }
    writeStored(schema.all(Kind.INDEX));
    writeCommon(Audience.BOTH);
    writeStored(schema.all(Kind.VIEW));
    writeRebuilds(Audience.BOTH);
    writeStored(schema.inOrderOfCreation(Kind.TRIGGER));
    rights().write(OwnedObject.allOf(schema, _ -> Audience.BOTH), null);
  }

  private DumpedRights rights() throws SQLException {
    return new DumpedRights(snapshot.readRights(), flags, schema, out, report);
  }

  private void writeStored(List<DumpedObject> objects) throws IOException {
    for (DumpedObject object : objects) {
      out.statement(Audience.BOTH, PostgresText.withoutLastComment(object.stored()));
    }
  }

  private void writeVirtualTables(Audience audience) throws IOException, SQLException {
    for (DumpedObject table : schema.all(Kind.VIRTUAL_TABLE)) {
      out.gap();
      out.storedStatement(audience, table.stored());
      rows.writeVirtual(table, audience);
      report.onlyLockstep("virtual table " + table.name());
    }
  }

  private void writeRebuilds(Audience audience) throws IOException, SQLException {
    for (DumpedObject table : schema.all(Kind.VIRTUAL_TABLE)) {
      rows.writeRebuild(table, audience);
    }
  }

  /** Writes what only Lockstep has, in both SQL modes. */
  private void writeCommon(Audience audience) throws IOException, SQLException {
    for (DumpedObject feed : schema.all(Kind.FEED)) {
      out.statement(audience, feed.feedDefinition());
      report.onlyLockstep("feed " + feed.name());
      report.leftOut("the changes in feed " + feed.name());
    }
    for (String pragma : List.of("user_version", "application_id")) {
      String number = snapshot.texts("PRAGMA " + pragma).get(0);
      if (!number.equals("0")) {
        out.statement(audience, "PRAGMA " + pragma + " = " + number);
      }
    }
  }
}
