package dev.lockstep.server.query;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ClientMessage.Hello;
import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.request.Failures;
import dev.lockstep.sql.runtime.error.SqlState;

/**
 * Stops {@code lockstep dump} of release 0.5.0. It takes the OIDs of the catalog for names, and
 * would report success for a script without the sequences of tables, and without comments. Only its
 * query tells it from an application.
 */
public final class OutdatedDump {
  private static final String QUERY =
      "SELECT objid, refobjid, refobjsubid FROM pg_depend WHERE deptype IN ('a', 'i')";

  private OutdatedDump() {}

  /** Returns null unless the request is of that program. */
  public static Failure refusal(Hello hello, Execute execute) {
    return hello.versionMax() == Frame.OLDEST_VERSION && execute.calls().get(0).sql().equals(QUERY)
        ? Failures.statement(
            SqlState.NOT_SUPPORTED,
            "the dump of release 0.5.0 would be incomplete: use 'lockstep dump' of the nodes'"
                + " release")
        : null;
  }
}
