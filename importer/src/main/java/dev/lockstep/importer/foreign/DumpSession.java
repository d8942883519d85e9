package dev.lockstep.importer.foreign;

import dev.lockstep.importer.api.DumpDialect;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpTokens;
import dev.lockstep.sql.syntax.ObjectName;
import java.time.DateTimeException;
import java.time.ZoneId;

/**
 * Tracks the current schema and time zone, which affect the meaning of a dump's later statements.
 * Each pass over the dump has its own instance.
 */
public final class DumpSession {
  private String schema;
  private String zone = "";

  public DumpSession(DumpDialect dialect) {
    this.schema = dialect == DumpDialect.postgresql ? "public" : "";
  }

  /** Updates the current schema or time zone if the statement sets either. */
  public void follow(DumpTokens statement) {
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

  public String schema() {
    return schema;
  }

  DumpName qualified(ObjectName name) {
    return qualified(DumpName.of(name));
  }

  public DumpName qualified(DumpName name) {
    return name.withDefaultSchema(schema);
  }

  /**
   * Returns the time zone that the dump has set, or null if the dump relies on the server's time
   * zone.
   */
  ZoneId zone() {
    try {
      return zone.isEmpty() ? null : ZoneId.of(zone);
    } catch (DateTimeException e) {
      // The value is not a zone ID but SYSTEM, DEFAULT or a variable.
      return null;
    }
  }
}
