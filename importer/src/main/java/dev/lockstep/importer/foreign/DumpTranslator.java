package dev.lockstep.importer.foreign;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.core.StatementSource;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpSplitter;
import dev.lockstep.importer.dialect.DumpTokens;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * Translates a dump whose schema an earlier pass has collected. Produces each table's complete
 * CREATE TABLE, the rows, and finally the indexes and sequences.
 */
final class DumpTranslator implements StatementSource {
  static final String UNTRANSLATED = "queries, UPDATE and DELETE were executed without translation";

  /**
   * The length at which a multi-row INSERT is split; far below the maximum statement length that a
   * node accepts.
   */
  private static final int INSERT_CHARS = 100_000;

  private final DumpSplitter in;
  private final DumpContext context;
  private final Map<DumpTable, TableWriter> tables;

  private final DumpSession session;
  private final ValueTranslator literals;
  private final Queue<String> pending = new ArrayDeque<>();

  /** The translator for the data rows that follow the dump's most recent COPY statement. */
  private RowTranslator copy;

  private boolean isAtEnd;

  /**
   * Creates a translator.
   *
   * @param in the dump's statements; closed when this translator is closed
   */
  DumpTranslator(DumpSplitter in, DumpContext context, Map<DumpTable, TableWriter> tables) {
    this.in = in;
    this.context = context;
    this.tables = tables;
    this.session = new DumpSession(context.dialect());
    this.literals =
        new ValueTranslator(
            context.isMySql(),
            context.target(),
            context.largeObjects(),
            session,
            in.byteCharset(),
            context.report());
    // Disable foreign keys, because a dump may insert a child row before its parent row.
    pending.add("PRAGMA foreign_keys = OFF");
  }

  @Override
  public String next() throws IOException, ImportException {
    while (pending.isEmpty() && !isAtEnd) {
      List<DumpTokens> row = in.nextCopyRow();
      DumpTokens statement = row == null ? in.nextStatement() : null;
      context.report().setLine(in.place().line());
      try {
        if (row != null) {
          pending.add("INSERT" + copy.into() + copy.row(row));
        } else if (statement != null) {
          translate(statement);
        } else {
          finish();
        }
      } catch (ImportException e) {
        throw e.at(in.place());
      }
    }
    return pending.poll();
  }

  private void translate(DumpTokens statement) throws ImportException {
    if (SchemaCollector.skipCreateTable(statement)) {
      if (context.schema().find(name(statement)) instanceof DumpTable table
          && tables.containsKey(table)) {
        pending.add(tables.get(table).createTable());
        pending.addAll(tables.get(table).startIdentity());
      }

    } else if (statement.isAt("INSERT", "REPLACE")) {
      insert(statement);
    } else if (statement.skip("COPY")) {
      beginCopy(statement);
    } else if (statement.skip("DROP", "TABLE") || statement.skip("DROP", "SEQUENCE")) {
      statement.skip("IF", "EXISTS");
      statement.items().forEach(item -> drop(name(item)));

    } else if (statement.skip("UPDATE")) {
      change("UPDATE ", statement);
    } else if (statement.skip("DELETE")) {
      statement.skip("FROM");
      change("DELETE FROM ", statement);
    } else if (statement.skip("TRUNCATE")) {
      statement.skip("TABLE");
      for (DumpTokens item : statement.items()) {
        change("DELETE FROM ", item.until("RESTART", "CONTINUE", "CASCADE", "RESTRICT"));
        if (!item.isEnd()) {
          context.report().leftOut(item + " of TRUNCATE");
        }
      }
    } else {
      session.follow(statement);
    }
  }

  private void insert(DumpTokens statement) throws ImportException {
    String verb = statement.keyword();
    statement.skipAny("DELAYED", "LOW_PRIORITY");
    // Translate INSERT IGNORE with ON CONFLICT, because SQLite's OR IGNORE would also skip rows
    // that violate a CHECK or NOT NULL.
    String onConflict = statement.skip("IGNORE") ? " ON CONFLICT DO NOTHING" : "";
    statement.skip("INTO");
    DumpTable table = context.schema().table(name(statement));
    DumpTokens columns = statement.group();
    statement.skip("OVERRIDING", "SYSTEM", "VALUE");
    if (!statement.skipAny("VALUES", "VALUE")) {
      context.report().changed(UNTRANSLATED, table.root().targetName);
      String columnList = columns.isEnd() ? " " : " (" + columns + ") ";
      verb += onConflict.isEmpty() ? "" : " OR IGNORE";
      pending.add(verb + " INTO " + table.root().quotedName() + columnList + statement);
      return;
    }
    RowTranslator translator = new RowTranslator(context, literals, table, columns);
    List<StringBuilder> parts = new ArrayList<>();
    do {
      String row = translator.row(statement.group().items());
      if (parts.isEmpty() || parts.get(parts.size() - 1).length() > INSERT_CHARS) {
        parts.add(new StringBuilder(verb).append(translator.into()).append(row));
      } else {
        parts.get(parts.size() - 1).append(',').append(row);
      }
    } while (statement.skip(","));
    parts.forEach(part -> pending.add(part + (statement.isEnd() ? onConflict : " " + statement)));
  }

  private void beginCopy(DumpTokens statement) throws ImportException {
    DumpTable table = context.schema().table(name(statement));
    copy = new RowTranslator(context, literals, table, statement.group());
    if (!statement.skip("FROM", "STDIN") || !statement.isEnd()) {
      throw new ImportException(
          "only COPY FROM stdin without options can be imported; import these rows as a CSV file");
    }
  }

  private void drop(DumpName name) {
    DumpRelation relation = context.schema().find(name);
    String table = relation == null ? context.schema().existingName(name) : relation.targetName;
    if (table != null) {
      pending.add("DROP TABLE IF EXISTS " + ImportSql.quoted(table));
    }
  }

  private void change(String verb, DumpTokens statement) throws ImportException {
    boolean isOnly = statement.skip("ONLY");
    DumpTable table = context.schema().table(name(statement));
    if (table.partitionOf != null
        || isOnly
            && context.schema().tables().stream().anyMatch(t -> table.equals(t.partitionOf))) {
      // Skip a statement that targets one partition. The import merges all partitions into one
      // table, where the statement would also affect the other partitions' rows.
      context.report().lostEffect(verb + table.name + " " + statement);
      return;
    }
    if (!statement.isEnd()) {
      context.report().changed(UNTRANSLATED, table.targetName);
    }
    pending.add(verb + table.quotedName() + " " + statement);
  }

  private void finish() {
    isAtEnd = true;
    tables.values().forEach(table -> pending.addAll(table.createIndexes()));
    context.schema().sequences().forEach(sequence -> pending.addAll(sequence.statements()));
    context.report().setLine(0);
    tables.values().forEach(TableWriter::reportCaveats);
    context.largeObjects().reportUnused(context.report());
  }

  private DumpName name(DumpTokens statement) {
    return session.qualified(statement.name());
  }

  @Override
  public SourcePosition place() {
    return in.place();
  }

  @Override
  public long chars() {
    return in.chars();
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
