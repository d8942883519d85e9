package dev.lockstep.importer.foreign;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpSplitter;
import dev.lockstep.importer.dialect.DumpTokens;
import dev.lockstep.importer.shared.Excerpt;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.io.IOException;

/**
 * Collects a dump's DDL into the {@link DumpSchema} during the first pass. Data changes are left to
 * {@link DumpTranslator}, statements that only affect the loading session are not imported, and all
 * other statements are listed in the import report.
 */
final class SchemaCollector {

  private static final String[] PROGRAMS = {
    "VIEW", "FUNCTION", "PROCEDURE", "TRIGGER", "EVENT", "RULE", "AGGREGATE", "POLICY", "EXTENSION"
  };

  private final DumpContext context;
  private final DumpSchema schema;
  private final ImportReport report;
  private final DumpSession session;
  private final DefinitionCollector definitions;
  private final MySqlTableParser mySql;

  SchemaCollector(DumpContext context) {
    this.context = context;
    this.schema = context.schema();
    this.report = context.report();
    this.session = new DumpSession(context.dialect());
    this.definitions = new DefinitionCollector(context, session);
    this.mySql = new MySqlTableParser(context, session);
  }

  /** Skips the words before the table's name, if the statement is a CREATE TABLE. */
  static boolean skipCreateTable(DumpTokens in) {
    boolean found = in.skip("CREATE", "TABLE") || in.skip("CREATE", "UNLOGGED", "TABLE");
    in.skip("IF", "NOT", "EXISTS");
    return found;
  }

  void read(DumpTokens statement) throws IOException, ImportException {
    DumpTokens in = statement.copy();
    if (skipCreateTable(in)) {
      if (context.isMySql()) {
        mySql.create(in);
      } else if (!definitions.read(statement.toString())) {
        context.report().lostEffect(statement);
      }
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
      case "GRANT", "REVOKE" -> report.notCopied(ImportReport.PRIVILEGES);
      case "COMMENT" -> report.leftOut("comments");
      case "ANALYZE" -> report.notCopied(ImportReport.STATISTICS);
      case "VACUUM", "REFRESH", "SECURITY", "CLUSTER", "REINDEX", "CHANGE" -> leaveOut(statement);
      default -> {
        if (!DumpSplitter.isHarmlessCommand(statement)) {
          context.report().lostEffect(statement);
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
    boolean replaces = in.skip("OR", "REPLACE");
    in.skip("UNLOGGED");
    boolean isUnique = in.skip("UNIQUE");
    if (in.skip("INDEX")) {
      createIndex(isUnique, in, statement);
    } else if (in.isAt("SEQUENCE", "DOMAIN", "TYPE")) {
      String sql = "CREATE " + (context.isMySql() ? in.copy().until("ENGINE") : in);
      if (!(in.isAt("SEQUENCE") ? definitions.read(sql) : definitions.readType(sql))) {
        report.leftOut(SqlNames.lower(in.keyword()) + " " + newName(in));
      }
    } else if (!context.isMySql() && in.skip("VIEW")) {
      schema.addView(newName(in), statement.toString(), session.schema(), replaces);
    } else if (in.skip("COLLATION")) {
      createCollation(newName(in), in.toString());
    } else if (in.skip("POLICY") && in.skipPast("ON")) {
      report.lostRowSecurity(session.qualified(in.name()));
    } else if (in.skipAny("ROLE", "USER")) {
      // Report the omission without quoting the statement, which may contain a password.
      report.notCopied(ImportReport.PRIVILEGES);
    } else if (in.skipAny("SCHEMA", "DATABASE")) {
      report.changed("the tables of these schemas or databases are in public", newName(in).name());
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
        DumpName name = head.name();
        report.leftOut(kind + " " + name);
        if (kind.equals("function") || kind.equals("aggregate")) {
          schema.functions.add(
              session.qualified(new DumpName(name.schema(), SqlNames.lower(name.name()))));
        }
      }
    }
  }

  private void createIndex(boolean isUnique, DumpTokens in, DumpTokens statement)
      throws ImportException {
    if (context.isMySql()) {
      mySql.createIndex(isUnique, in);
    } else if (!definitions.read(statement.toString())) {
      in.skip("CONCURRENTLY");
      in.skip("IF", "NOT", "EXISTS");
      String name =
          (isUnique ? "unique index " : "index ")
              + (in.isAt("ON") ? "without a name" : in.take().text());
      in.skip("ON");
      in.skip("ONLY");
      report.leftOut(name + " of " + session.qualified(in.name()));
    }
  }

  private DumpName newName(DumpTokens in) {
    in.skip("IF", "NOT", "EXISTS");
    return session.qualified(in.name());
  }

  /**
   * Handles CREATE COLLATION. Only case-insensitive collations are imported; others are listed in
   * the report as omitted.
   */
  private void createCollation(DumpName name, String options) {
    if (DumpType.ignoresCase(options)) {
      schema.caseInsensitiveCollations.add(name.name());
    } else {
      report.leftOut("collation " + name);
    }
  }

  private void alter(DumpTokens in, DumpTokens statement) throws ImportException {
    boolean setsOwner = in.contains("OWNER", "TO") && !in.contains("RENAME");
    if (in.skip("TABLE")) {
      alterTable(in);
    } else if (setsOwner || in.isAt("ROLE", "USER", "DEFAULT")) {
      report.notCopied(ImportReport.PRIVILEGES);
    } else if (in.isAt("SEQUENCE") && !in.contains("RENAME") && !in.contains("SET")) {
      if (!definitions.read(statement.toString())) {
        leaveOut(statement);
      }
    } else if (!in.contains("ATTACH", "PARTITION")) {
      // Report the statement as not imported. ATTACH PARTITION needs no report, because the index
      // on the parent table takes the place of the partition's index.
      leaveOut(statement);
    }
  }

  /** Reads an ALTER TABLE from after the keyword TABLE. */
  private void alterTable(DumpTokens in) throws ImportException {
    in.skip("IF", "EXISTS");
    in.skip("ONLY");
    DumpName name = session.qualified(in.name());
    for (DumpTokens action : in.items()) {
      if (action.isAt("OWNER")) {
        report.notCopied(ImportReport.PRIVILEGES);
        continue;
      } else if (action.contains("ENABLE", "ROW", "LEVEL", "SECURITY")) {
        report.lostRowSecurity(name);
        continue;
      }
      String description = "ALTER TABLE " + name + " " + action;
      // With --clean, pg_dump first drops the constraints and defaults of tables that it is about
      // to drop. Ignore those actions.
      boolean isCleanup =
          schema.find(name) == null
              && (action.contains("DROP", "CONSTRAINT") || action.contains("DROP", "DEFAULT"));
      if (isCleanup || isLoadingSwitch(action.copy())) {
        continue;
      }
      DumpTable table = schema.findTable(name);
      if (table != null
          && (context.isMySql()
              ? mySql.alter(table, action.copy())
              : definitions.alter(table, action.toString()))) {
        continue;
      }
      // A column or partition that does not parse may hold values, too.
      if ((table != null && action.isAt("ADD", "ATTACH") && !action.peek(1).is("CONSTRAINT"))
          || changesValues(action)) {
        context.report().lostEffect(description);
      } else {
        report.leftOut(description);
      }
    }
  }

  /**
   * Whether an ALTER TABLE action only disables or enables indexes or triggers, as dumps do around
   * loading rows.
   */
  private static boolean isLoadingSwitch(DumpTokens action) {
    return action.skipAny("ENABLE", "DISABLE")
        && (action.skip("KEYS") || action.skip("TRIGGER", "ALL"));
  }

  private static boolean changesValues(DumpTokens action) {
    if (action.skip("DROP")) {
      return !action.isAt("CONSTRAINT", "INDEX", "KEY", "FOREIGN", "PRIMARY", "CHECK");
    }
    if (action.skip("ALTER")) {
      action.skip("COLUMN");
      action.take();
      return action.skip("TYPE") || action.skip("SET", "DATA");
    }
    return action.isAt("RENAME", "CHANGE", "DETACH", "TRUNCATE", "EXCHANGE");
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
      } else if (kind.equals("VIEW")) {
        schema.dropView(name);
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
      context.report().lostEffect(statement);
    }
    switch (function) {
      case "setval" -> setValue(arguments, statement);
      case "set_config" -> {}
      case "pg_restore_relation_stats", "pg_restore_attribute_stats" ->
          report.notCopied(ImportReport.STATISTICS);
      default -> {
        if (!context.largeObjects().follow(function, arguments)) {
          context.report().lostEffect(statement);
        }
      }
    }
  }

  private void setValue(DumpTokens arguments, DumpTokens statement) throws ImportException {
    Expression first = DumpExpression.of(arguments.until(",").toString()).tree();
    DumpName name = first == null ? null : session.qualified(DumpSequence.nameIn(first));
    arguments.take();
    DumpSequence sequence = name == null ? null : schema.findSequence(name);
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
    report.leftOut(Excerpt.of(statement.until("OPTIONS", "CONNECTION", "TO", "=").toString()));
  }
}
