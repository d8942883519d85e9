package dev.lockstep.cli.importer.foreign;

import dev.lockstep.cli.importer.core.ImportException;
import dev.lockstep.cli.importer.core.ImportReport;
import dev.lockstep.cli.importer.dialect.DumpName;
import dev.lockstep.cli.importer.dialect.DumpTokens;
import dev.lockstep.sql.text.SqlNames;
import java.io.IOException;

/**
 * Collects a dump's DDL into the {@link DumpSchema} during the first pass. Data changes are left to
 * {@link DumpTranslator}, statements that only affect the loading session are not imported, and all
 * other statements are listed in the import report.
 */
final class SchemaCollector {
  private static final String PRIVILEGES = "owners and privileges";

  /** The psql backslash commands that change no data. */
  private static final String[] HARMLESS_COMMANDS = {
    "restrict", "unrestrict", "c", "connect", "encoding", "set", "echo", "timing"
  };

  private static final String[] PROGRAMS = {
    "VIEW", "FUNCTION", "PROCEDURE", "TRIGGER", "EVENT", "RULE", "AGGREGATE", "POLICY", "EXTENSION"
  };

  private final DumpContext context;
  private final DumpSchema schema;
  private final ImportReport report;
  private final DumpSession session;
  private final TableParser tables;

  SchemaCollector(DumpContext context) {
    this.context = context;
    this.schema = context.schema();
    this.report = context.report();
    this.session = new DumpSession(context.dialect());
    this.tables = new TableParser(context, session);
  }

  void read(DumpTokens statement) throws IOException, ImportException {
    DumpTokens in = statement.copy();
    if (TableParser.skipCreateTable(in)) {
      tables.create(in);
      return;
    }
    switch (in.keyword()) {
      case "INSERT", "REPLACE", "COPY" -> noteRows(in);
      case "UPDATE", "DELETE", "TRUNCATE" -> {
        // DumpTranslator translates these statements in a later pass.
      }
      case "BEGIN", "START", "COMMIT", "END", "LOCK", "UNLOCK", "FLUSH", "SHOW" -> {
        // These statements have no lasting effect on a database, and are ignored.
      }
      case "SET", "RESET", "USE" -> session.follow(statement);
      case "CREATE" -> create(in, statement);
      case "ALTER" -> alter(in, statement);
      case "DROP" -> drop(in);
      case "SELECT", "DO" -> call(in, statement);
      case "GRANT", "REVOKE" -> report.leftOut(PRIVILEGES);
      case "COMMENT" -> report.leftOut("comments");
      case "ANALYZE" -> report.leftOut("planner statistics");
      case "VACUUM", "REFRESH", "SECURITY", "CLUSTER", "REINDEX", "CHANGE" -> leaveOut(statement);
      default -> {
        if (!statement.isAt("\\") || !in.isAt(HARMLESS_COMMANDS)) {
          context.loseStatement(statement);
        }
      }
    }
  }

  private void noteRows(DumpTokens in) {
    in.skipAny("DELAYED", "LOW_PRIORITY");
    in.skip("IGNORE");
    in.skip("INTO");
    if (schema.find(session.qualified(in.name())) instanceof DumpTable table) {
      table.root().noteRows();
    }
  }

  private void create(DumpTokens in, DumpTokens statement) throws ImportException {
    in.skip("OR", "REPLACE");
    in.skip("UNLOGGED");
    boolean isUnique = in.skip("UNIQUE");
    if (in.skip("INDEX")) {
      tables.createIndex(isUnique, in);
    } else if (in.skip("SEQUENCE")) {
      DumpSequence sequence = new DumpSequence(newName(in));
      sequence.isDeclared = true;
      sequence.readOptions(in, report);
      schema.add(sequence);
    } else if (in.skip("DOMAIN")) {
      createDomain(newName(in), in);
    } else if (in.skip("TYPE")) {
      createType(newName(in), in);
    } else if (in.skip("COLLATION")) {
      createCollation(newName(in), SqlNames.lower(in.toString()));
    } else if (in.skipAny("ROLE", "USER")) {
      // Report the omission without quoting the statement, which may contain a password.
      report.leftOut(PRIVILEGES);
    } else if (in.skipAny("SCHEMA", "DATABASE")) {
      report.changed("the tables of these schemas or databases are in main", newName(in).name());
    } else {
      // Search for the object type (VIEW, TRIGGER and so on), because MySQL puts DEFINER and other
      // options before it.
      DumpTokens head = in.until("(", "AS", "FOR", "ON");
      head.until(PROGRAMS);
      if (head.isEnd()) {
        leaveOut(statement);
      } else {
        head.skip("EVENT", "TRIGGER");
        String kind = head.isAt(PROGRAMS) ? SqlNames.lower(head.keyword()) : "event trigger";
        head.skip("IF", "NOT", "EXISTS");
        report.leftOut(kind + " " + head.name());
      }
    }
  }

  private DumpName newName(DumpTokens in) {
    in.skip("IF", "NOT", "EXISTS");
    return session.qualified(in.name());
  }

  /**
   * Parses CREATE DOMAIN as the definition of a column named VALUE, the name that the domain's
   * CHECK conditions use.
   */
  private void createDomain(DumpName name, DumpTokens in) throws ImportException {
    DumpTable holder = new DumpTable(name);
    DumpColumn domain = new DumpColumn("VALUE");
    in.skip("AS");
    new ColumnParser(context, session, holder, domain).readDefinition(in);
    holder.constraints.forEach(check -> domain.domainChecks.add(check.content()));
    schema.types.put(name, domain);
  }

  private void createType(DumpName name, DumpTokens in) {
    if (in.skip("AS", "ENUM")) {
      DumpColumn type = new DumpColumn(name.name());
      type.setLabels(in.group().toString());
      schema.types.put(name, type);
    } else {
      report.leftOut("type " + name);
    }
  }

  /**
   * Handles CREATE COLLATION. Only case-insensitive collations are imported; others are listed in
   * the report as omitted. A collation counts as case-insensitive if it is nondeterministic, has
   * ICU comparison strength 1 or 2, and lacks ICU's "case level" option.
   */
  private void createCollation(DumpName name, String options) {
    if (options.matches(".*deterministic ?= ?false.*")
        && options.matches(".*(?:ks-level[12]|colstrength=(?:primary|secondary)).*")
        && !options.matches(".*(?:-kc|colcaselevel).*")) {
      schema.caseInsensitiveCollations.add(name.name());
    } else {
      report.leftOut("collation " + name);
    }
  }

  private void alter(DumpTokens in, DumpTokens statement) throws ImportException {
    boolean setsOwner = in.contains("OWNER", "TO") && !in.contains("RENAME");
    if (setsOwner || in.isAt("ROLE", "USER", "DEFAULT")) {
      report.leftOut(PRIVILEGES);
    } else if (in.skip("TABLE")) {
      tables.alter(in);
    } else if (in.skip("SEQUENCE")
        && schema.find(session.qualified(in.name())) instanceof DumpSequence sequence
        && !sequence.isExisting
        && !in.isAt("RENAME", "SET")) {
      sequence.readOptions(in, report);
    } else if (!in.contains("ATTACH", "PARTITION")) {
      // Report the statement as not imported. ATTACH PARTITION needs no report, because the index
      // on the parent table takes the place of the partition's index.
      leaveOut(statement);
    }
  }

  private void drop(DumpTokens in) {
    String kind = in.keyword();
    in.skip("IF", "EXISTS");
    for (DumpTokens item : in.items()) {
      DumpName name = session.qualified(item.name());
      if (kind.equals("INDEX")) {
        DumpRelation owner = item.skip("ON") ? schema.find(session.qualified(item.name())) : null;
        for (DumpTable table : schema.tables()) {
          if (owner == null ? table.name.schema().equals(name.schema()) : table.equals(owner)) {
            table.constraints.removeIf(index -> SqlNames.same(index.name(), name.name()));
          }
        }
      } else if (kind.equals("TABLE") || kind.equals("SEQUENCE")) {
        schema.drop(name);
      }
    }
  }

  /**
   * Handles a statement that calls a function, such as {@code SELECT setval(...)}. Dumps use such
   * calls to restore sequences, large objects and statistics.
   */
  private void call(DumpTokens in, DumpTokens statement) throws IOException, ImportException {
    String function = SqlNames.lower(in.name().name());
    DumpTokens arguments = in.group();
    if (in.isAt(",")) {
      context.loseStatement(statement);
    }
    switch (function) {
      case "setval" -> setValue(arguments, statement);
      case "lo_create", "lo_open" -> context.largeObjects().open(arguments.integer());
      case "lowrite" -> {
        arguments.skipPast(",");
        context.largeObjects().append(ValueTranslator.bytea(arguments.take().text()));
      }
      case "lo_close", "lo_unlink", "set_config" -> {}
      case "pg_restore_relation_stats", "pg_restore_attribute_stats" ->
          report.leftOut("planner statistics");
      default -> context.loseStatement(statement);
    }
  }

  private void setValue(DumpTokens arguments, DumpTokens statement) throws ImportException {
    DumpName name = session.qualified(ColumnParser.sequenceName(arguments.until(",")));
    arguments.take();
    DumpSequence sequence = schema.findSequence(name);
    if (sequence == null || arguments.isAt("(") || arguments.peek().isName()) {
      report.leftOut(statement.toString());
      return;
    }
    sequence.setValue(
        arguments.integer(), !arguments.skip(",") || arguments.keyword().matches("TRUE|T|1"));
    if (sequence.isExisting && schema.find(name) == null) {
      schema.add(sequence);
    }
  }

  /**
   * Reports a statement as omitted, without quoting its options, which may contain another server's
   * password.
   */
  private void leaveOut(DumpTokens statement) {
    report.leftOut(
        ImportReport.shortened(statement.until("OPTIONS", "CONNECTION", "TO", "=").toString()));
  }
}
