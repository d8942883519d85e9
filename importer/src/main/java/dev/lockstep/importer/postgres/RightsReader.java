package dev.lockstep.importer.postgres;

import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpToken;
import dev.lockstep.importer.dialect.DumpTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.regex.Pattern;

/** Collects what a dump says about owners, rights and row security. */
final class RightsReader {
  private static final Pattern OWNED =
      Pattern.compile("schema|table|.*view|sequence|type|domain|function|procedure");

  private final DumpOutline outline;
  private final ImportReport report;

  /** The role of SET SESSION AUTHORIZATION or SET ROLE, which owns what follows; or null. */
  private DumpToken creator;

  RightsReader(DumpOutline outline, ImportReport report) {
    this.outline = outline;
    this.report = report;
  }

  /** Takes a SET or RESET. */
  void follow(DumpTokens statement) {
    DumpTokens in = statement.copy();
    boolean sets = in.keyword().equals("SET");
    if (in.skip("SESSION", "AUTHORIZATION") || in.skip("ROLE")) {
      creator =
          sets && !in.isAt("DEFAULT", "NONE") ? DumpToken.name(in.peek().folded(), true) : null;
    }
  }

  /** Takes a GRANT, a REVOKE, an OWNER TO or an ALTER DEFAULT PRIVILEGES. */
  void add(DumpTokens statement) {
    DumpTokens in = statement.copy();
    boolean closesRoutine =
        in.isAt("REVOKE")
            && in.contains("FROM", "PUBLIC")
            && in.skipPast("ON")
            && in.skipAny("FUNCTION", "PROCEDURE");
    DumpDefinition routine =
        closesRoutine ? outline.routines.get(in.foldedName().withDefaultSchema("public")) : null;
    if (routine != null) {
      // A routine that a table calls exists before the rows, and must not be open meanwhile.
      routine
          .statements()
          .add(statement.copy().until("FROM").followedBy(DumpTokens.words("FROM PUBLIC")));
    }
    if (statement.isAt("ALTER") || statement.contains("ON")) {
      outline.rights.add(statement);
    } else {
      report.notCopied(ImportReport.ROLES);
    }
  }

  /** Takes a CREATE from its object's name on. */
  void noteCreate(String kind, DumpName name, DumpTokens rest) {
    if (!OWNED.matcher(kind).matches()) {
      return;
    }
    // The rights are applied last, when ALL TABLES would also mean this object.
    for (DumpTokens earlier : List.copyOf(outline.rights)) {
      if (earlier.isAt("GRANT") && earlier.contains("ON", "ALL") && mayCover(earlier, kind, name)) {
        outline.rights.remove(earlier);
        report.notCopied(earlier + ", because the file creates more afterwards");
      }
    }
    DumpTokens in = rest.copy();
    DumpTokens object = rest.before(afterName(in));
    if (kind.matches("function|procedure")) {
      object = object.followedBy(parameters(in.group()));
    }
    DumpToken owner = kind.equals("schema") && in.skip("AUTHORIZATION") ? in.take() : creator;
    if (owner != null) {
      outline.rights.add(
          DumpTokens.words("ALTER " + kind)
              .followedBy(object)
              .followedBy(DumpTokens.words("OWNER TO"))
              .followedBy(DumpTokens.of(owner)));
    }
  }

  private static boolean mayCover(DumpTokens grant, String kind, DumpName created) {
    DumpTokens in = grant.copy();
    return !kind.matches("schema|type|domain")
        && (!in.skipPast("IN", "SCHEMA")
            || in.until("TO").items().stream()
                .anyMatch(schema -> SqlNames.same(schema.peek().text(), created.schema())));
  }

  private static DumpTokens afterName(DumpTokens in) {
    in.name();
    return in;
  }

  private static DumpTokens parameters(DumpTokens declared) {
    DumpTokens list = DumpTokens.words("(");
    String separator = null;
    for (DumpTokens parameter : declared.items()) {
      list = separator == null ? list : list.followedBy(DumpTokens.words(separator));
      list = list.followedBy(parameter.until("DEFAULT", "="));
      separator = ",";
    }
    return list.followedBy(DumpTokens.words(")"));
  }

  void loseRowSecurity(DumpName table) {
    outline.tablesWithRowSecurity.add(table);
    report.lostRowSecurity(table);
  }
}
