package dev.lockstep.cli.importer.foreign;

import dev.lockstep.cli.importer.dialect.DumpDialect;
import dev.lockstep.cli.importer.dialect.DumpName;
import dev.lockstep.cli.importer.dialect.DumpTokens;
import java.time.DateTimeException;
import java.time.ZoneId;

/** The settings of a dump that change what its later statements mean. One for each pass. */
final class DumpSession {
  private String schema;
  private String zone = "";

  DumpSession(DumpDialect dialect) {
    this.schema = dialect == DumpDialect.postgresql ? "public" : "";
  }

  /** Follows a statement if it changes the current schema or the time zone. */
  void follow(DumpTokens statement) {
    String mySqlZone = statement.assignedTo("time_zone");
    if (mySqlZone != null) {
      zone = mySqlZone;
    } else if (statement.skip("USE")) {
      schema = statement.take().text();
    } else if (statement.skip("SET", "search_path")) {
      statement.skipAny("=", "TO");
      String first = statement.take().text();
      schema = first.isEmpty() || first.equals("$user") ? "public" : first;
    } else if (statement.skip("SET")
        && (statement.skip("timezone") || statement.skip("TIME", "ZONE"))) {
      statement.skipAny("=", "TO");
      zone = statement.take().text();
    }
  }

  DumpName qualified(DumpName name) {
    return name.withDefaultSchema(schema);
  }

  /** The time zone that the dump has set, or null if it relies on that of its server. */
  ZoneId zone() {
    try {
      return zone.isEmpty() ? null : ZoneId.of(zone);
    } catch (DateTimeException e) {
      // SYSTEM, DEFAULT or a variable.
      return null;
    }
  }
}
