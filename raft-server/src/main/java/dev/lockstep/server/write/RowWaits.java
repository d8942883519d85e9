package dev.lockstep.server.write;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.server.query.ClientTraits;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.WrittenRows;
import dev.lockstep.sql.runtime.error.SqlState;
import java.sql.SQLException;

/** Lets one connection's autocommit writes at READ COMMITTED wait for {@link WrittenRows}. */
public final class RowWaits {
  private final ServedDatabase database;
  private final ClientTraits traits;

  public RowWaits(ServedDatabase database, ClientTraits traits) {
    this.database = database;
    this.traits = traits;
  }

  /** Whether {@link #await} could block. */
  public boolean mayWait(Execute write) {
    return write.waitsForRows() && database.transactions().writtenRows().exist();
  }

  /** Blocks until the write's rows are free, and fails with 55P03 if that takes too long. */
  public void await(Request request, Execute write, Plan plan) throws RefusedException {
    if (!mayWait(write) || plan.usesNamedLocks()) {
      return;
    }
    long millisMax = database.transactions().limits().turnMillisMax();
    int ofSession = write.settings().lockTimeoutMillis();
    millisMax = ofSession == 0 ? millisMax : Math.min(millisMax, ofSession);
    try (WrittenRows.Wait wait =
        database.transactions().writtenRows().await(traits.commands(plan, write.maxRows()))) {
      if (!wait.end().isDone() && !awaitCounted(request, wait, millisMax)) {
        throw new RefusedException(
            Failures.statement(
                SqlState.LOCK_NOT_AVAILABLE,
                "waited for more than "
                    + millisMax
                    + " ms for a row that an open transaction has written"));
      }
    } catch (SQLException e) {
      database.replica().readFailed(e);
      throw new RefusedException(
          Failures.unavailable("the analysis failed on this node: " + e.getMessage()));
    }
    request.check();
  }

  private static boolean awaitCounted(Request request, WrittenRows.Wait wait, long millisMax) {
    request.contention().beginLockWait();
    try {
      return request.await(wait.end(), millisMax);
    } finally {
      request.contention().endLockWait();
    }
  }
}
