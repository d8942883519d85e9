package dev.lockstep.server.apply;

import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.ZoneOffsets;
import dev.lockstep.server.command.SessionContext;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The time zone and settings of a client that has the dialect. */
public record DialectSession(ZoneOffsets zone, SessionSettings settings) {
  /** Zones east and west of UTC, with and without daylight saving time. */
  public static final List<DialectSession> ALL =
      Stream.of("America/Los_Angeles", "Europe/Berlin", "Asia/Kathmandu")
          .map(name ->
              new DialectSession(
                  ZoneOffsets.ofAllYears(ZoneId.of(name)),
                  SessionSettings.of(Map.of(SessionSettings.TIME_ZONE, name, "app.office", name))))
          .toList();

  /** Returns what a node puts into the log beside a statement: only the parts that it can read. */
  public SessionContext neededBy(AnalyzedStatement statement) {
    return new SessionContext(
        statement.dates().needs(zone.isComplete()) ? zone : ZoneOffsets.LEFT_OUT,
        statement.usesSettings() ? settings : SessionSettings.NONE);
  }
}
