package dev.lockstep.server.transaction;

import dev.lockstep.sql.rows.Footprint;
import dev.lockstep.sql.rows.KeyLookup;
import java.sql.SQLException;

/**
 * Completes the claims of one request by its {@link KeyLookup}, on the writer. For the thread that
 * works on the transaction, when the turn has come.
 */
final class KeySearch {
  private final TransactionRegistry registry;
  private final ProvisionalTransaction transaction;
  private final KeyLookup lookup;
  private final Intent intent;

  KeySearch(TransactionRegistry registry, ProvisionalTransaction transaction, Intent intent) {
    this.registry = registry;
    this.transaction = transaction;
    this.lookup = transaction.claims.lookup;
    this.intent = intent;
  }

  /** Returns null if the request has taken its rows; else what it has found and must wait for. */
  Footprint run() throws TransactionLostException {
    while (true) {
      Footprint found = transaction.onWriter((runner, script) -> find());
      // The writer has only those changes of others that touch what was claimed.
      boolean complete = !lookup.isDeep() || transaction.claims.wanted.covers(found);
      if (!registry.takeFound(transaction, found, complete)) {
        return found;
      }
      if (complete) {
        return null;
      }
    }
  }

  /** The same without looking: long reads on a snapshot would have to run on the writer first. */
  Footprint skip() throws TransactionLostException {
    Footprint found = intent.access().isQuery() ? new Footprint() : lookup.wholeTables();
    return registry.takeFound(transaction, found, true) ? null : found;
  }

  private Footprint find() throws SQLException {
    WriterAccess access = registry.access();
    Footprint found = lookup.find(access.connection().writer(), intent.parameters());
    access.speculation().overlay().allowForAppended(found);
    transaction.trail().lookedUp(lookup);
    return found;
  }
}
