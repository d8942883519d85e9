package dev.lockstep.importer.postgres;

import dev.lockstep.importer.api.DumpDialect;
import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpSplitter;
import dev.lockstep.importer.dialect.DumpTokens;
import dev.lockstep.importer.foreign.DumpSession;
import dev.lockstep.importer.foreign.LargeObjects;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Sorts the statements of a dump into its {@link DumpOutline}. It reads only enough of each to know
 * what it is about, so a kind of definition that it does not know still reaches the node.
 */
final class OutlineReader {
  /** What belongs to a server rather than to a database's schema, and is never sent. */
  private static final String[] SERVER_OBJECTS = {
    "SYSTEM", "TABLESPACE", "SERVER", "SUBSCRIPTION", "PUBLICATION", "FOREIGN", "LARGE"
  };

  private static final String[] ROLES = {"ROLE", "USER", "GROUP"};

  private final DumpOutline outline = new DumpOutline();
  private final DumpSession session = new DumpSession(DumpDialect.postgresql);
  private final SearchPath searchPath = new SearchPath();
  private final LargeObjects largeObjects;
  private final ImportReport report;
  private final RightsReader rights;
  private final TableReader tables;
  private final Set<DumpName> tablesWithTriggers = new HashSet<>();

  OutlineReader(LargeObjects largeObjects, ImportReport report) {
    this.largeObjects = largeObjects;
    this.report = report;
    this.rights = new RightsReader(outline, report);
    this.tables = new TableReader(outline, session, rights, report);
  }

  DumpOutline read(DumpSplitter in) throws IOException, ImportException {
    for (DumpTokens next = in.nextStatement(); next != null; next = in.nextStatement()) {
      report.setLine(in.place().line());
      try {
        read(next, in.place());
      } catch (ImportException e) {
        throw e.at(in.place());
      }
    }
    report.setLine(0);

    if (in.lacksClosingComment()) {
      report.lost("the end of the dump: its closing comment is missing");
    }
    return outline;
  }

  private void read(DumpTokens written, SourcePosition place) throws IOException, ImportException {
    boolean isDefinition =
        written.isAt("CREATE", "ALTER", "DROP", "COMMENT", "REFRESH", "SELECT", "GRANT", "REVOKE");
    DumpTokens statement = isDefinition ? searchPath.qualify(written, session.schema()) : written;
    DumpTokens in = statement.copy();
    switch (in.keyword()) {
      case "INSERT", "COPY" -> {
        in.skip("INTO");
        noteRows(name(in));
        outline.readsRows |= in.contains("SELECT");
      }
      case "UPDATE", "DELETE", "TRUNCATE" -> {
        in.skipAny("FROM", "TABLE");
        in.skip("ONLY");
        noteRows(name(in));
        outline.readsRows = true;
      }
      case "BEGIN", "START", "COMMIT", "END", "LOCK", "SHOW", "VACUUM", "CLUSTER", "REINDEX" -> {}
      case "SET", "RESET" -> {
        rights.follow(statement);
        session.follow(statement);
      }
      case "CREATE" -> create(in, statement, place);
      case "ALTER" -> alter(in, statement);
      case "DROP" -> drop(in, statement);
      case "SELECT" -> call(in, statement);
      case "GRANT", "REVOKE" -> rights.add(statement);
      case "COMMENT" -> comment(in, statement);
      case "REFRESH", "SECURITY" -> outline.afterRows.add(DumpDefinition.other(statement));
      case "ANALYZE" -> report.notCopied(ImportReport.STATISTICS);
      default -> {
        if (!DumpSplitter.isHarmlessCommand(statement)) {
          report.lostEffect(statement);
        }
      }
    }
  }

  private void noteRows(DumpName name) {
    tables.noteRows(name);
    if (tablesWithTriggers.contains(name)) {
      report.changed("triggers did not run for the rows of the file", name.toString());
    }
  }

  private void create(DumpTokens in, DumpTokens statement, SourcePosition place)
      throws ImportException {
    in.skip("OR", "REPLACE");
    in.skipAny("UNLOGGED", "RECURSIVE", "CONSTRAINT", "UNIQUE");
    if (isNotSent(in, statement)) {
      return;
    }
    String kind = in.skip("MATERIALIZED") ? "materialized " : in.skip("EVENT") ? "event " : "";
    kind += SqlNames.lower(in.keyword());
    in.skip("CONCURRENTLY");
    in.skip("IF", "NOT", "EXISTS");
    rights.noteCreate(kind, name(in.copy()), in);
    switch (kind) {
      case "table" -> tables.create(newName(in), in, statement, place);
      case "index" -> tables.createIndex(in, statement);
      case "schema", "extension" -> {
        DumpName name = new DumpName("", in.take().folded());
        if (!name.name().equals("public")) {
          outline.beforeRows.add(DumpDefinition.creating(kind, name, statement));
        }
      }
      case "sequence", "type", "domain", "collation" ->
          outline.beforeRows.add(DumpDefinition.creating(kind, newName(in), statement));
      case "function", "procedure", "aggregate" ->
          outline.routines.merge(
              newName(in.copy()),
              DumpDefinition.creating(kind, name(in), statement),
              (first, overload) -> {
                first.statements().addAll(overload.statements());
                return first;
              });
      case "view", "materialized view" -> {
        // Only the last definition counts: pg_dump may first write a placeholder.
        DumpName name = newName(in);
        outline.afterRows.removeIf(each -> each.isView() && name.equals(each.name()));
        outline.afterRows.add(DumpDefinition.creating(kind, name, statement));
      }
      case "trigger", "rule", "policy" -> createOnTable(kind, in, statement);
      default -> outline.afterRows.add(DumpDefinition.other(statement));
    }
  }

  private void createOnTable(String kind, DumpTokens in, DumpTokens statement) {
    String name = in.take().folded();
    in.skipPast(kind.equals("rule") ? "TO" : "ON");
    DumpName table = name(in);
    if (kind.equals("policy")) {
      rights.loseRowSecurity(table);
      return;
    } else if (kind.equals("trigger")) {
      tablesWithTriggers.add(table);
    }
    outline.afterRows.add(
        new DumpDefinition(kind, null, kind + " " + name + " on " + table, List.of(statement)));
  }

  private boolean isNotSent(DumpTokens kind, DumpTokens statement) {
    if (kind.isAt(ROLES)) {
      // The report does not quote the statement, which may contain a password.
      report.notCopied(ImportReport.ROLES);
    } else if (kind.isAt(SERVER_OBJECTS)) {
      report.leftOut(DumpDefinition.describe(statement));
    } else if (kind.isAt("DATABASE")) {
      report.notCopied("the name and settings of the dumped database");
    } else {
      return false;
    }
    return true;
  }

  private void alter(DumpTokens in, DumpTokens statement) throws ImportException {
    if (in.skip("TABLE")) {
      tables.alter(in);
    } else if (in.isAt("DEFAULT") || (in.contains("OWNER", "TO") && !in.contains("RENAME"))) {
      rights.add(statement);
    } else if (in.isAt("INDEX") && in.contains("ATTACH", "PARTITION")) {
      // The index of the merged table takes the place of the partition's index.
      in.skipPast("ATTACH", "PARTITION");
      tables.dropIndex(name(in));
    } else if (in.isAt("SEQUENCE", "TYPE", "DOMAIN") && !in.contains("NOT", "VALID")) {
      outline.beforeRows.add(DumpDefinition.other(statement));
    } else if (!isNotSent(in, statement)) {
      outline.afterRows.add(DumpDefinition.other(statement));
    }
  }

  private void drop(DumpTokens in, DumpTokens statement) {
    if (in.isAt(ROLES) || in.isAt(SERVER_OBJECTS) || in.isAt("DATABASE", "EXTENSION", "OWNED")) {
      return;
    }
    String kind = (in.skip("MATERIALIZED") ? "MATERIALIZED " : "") + in.keyword();
    in.skip("IF", "EXISTS");
    for (DumpTokens item : in.items()) {
      DumpName name = name(item.copy());
      if (kind.equals("TRIGGER") && item.contains("ON")) {
        DumpTokens table = item.copy();
        table.skipPast("ON");
        String trigger = "trigger " + name.name() + " on " + name(table);
        outline.afterRows.removeIf(each -> each.description().equals(trigger));
      } else if (kind.equals("INDEX")) {
        tables.dropIndex(name);
      } else if (kind.equals("FUNCTION") || kind.equals("PROCEDURE")) {
        outline.routines.remove(name);
      } else if (kind.endsWith("VIEW")) {
        outline.afterRows.removeIf(each -> each.isView() && name.equals(each.name()));
      } else if (outline.find(name) != null) {
        outline.afterRows.add(DumpDefinition.other(statement));
        return;
      }
      outline.drops.add(DumpTokens.words("DROP " + kind + " IF EXISTS").followedBy(item));
    }
  }

  private void comment(DumpTokens in, DumpTokens statement) {
    // pg_dump writes these comments although no user has.
    boolean isBuiltIn =
        in.skip("ON", "EXTENSION") || in.peek(1).is("SCHEMA") && in.peek(2).text().equals("public");
    if (!isBuiltIn && !(in.skip("ON") && isNotSent(in, statement))) {
      outline.afterRows.add(DumpDefinition.other(statement));
    }
  }

  /** Reads a call with which a dump restores a sequence, a large object or statistics. */
  private void call(DumpTokens in, DumpTokens statement) throws IOException, ImportException {
    String function = in.foldedName().name();
    DumpTokens arguments = in.group();
    if (in.isAt(",")) {
      report.lostEffect(statement);
    }
    switch (function) {
      case "setval" -> {
        if (statement.contains("FROM")) {
          outline.readsRows = true;
        } else {
          outline.sequenceValues.add(statement);
        }
      }
      case "set_config" -> {}
      case "pg_restore_relation_stats", "pg_restore_attribute_stats" ->
          report.notCopied(ImportReport.STATISTICS);
      default -> {
        if (!largeObjects.follow(function, arguments)) {
          report.lostEffect(statement);
        }
      }
    }
  }

  private DumpName newName(DumpTokens in) {
    DumpName name = name(in);
    searchPath.add(name);
    return name;
  }

  private DumpName name(DumpTokens in) {
    return session.qualified(in.foldedName());
  }
}
