package dev.lockstep.server.client;

import dev.lockstep.protocol.scram.ScramVerifier;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.request.ServingGate;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the user {@code admin} if the cluster has no administrator. Polls on the node's timer
 * thread, and acts when this node is the leader. If several nodes try, only one succeeds.
 */
final class FirstAdministrator {
  static final String NAME = "admin";
  private static final Logger LOG = LoggerFactory.getLogger(FirstAdministrator.class);
  private static final long POLL_MILLIS = 250;
  private static final long AFTER_FAILURE_MILLIS = 5_000;

  private final ServedDatabase database;
  private final InternalClient client;
  private final ScramVerifier verifier;

  private FirstAdministrator(
      ServedDatabase database, InternalClient client, ScramVerifier verifier) {
    this.database = database;
    this.client = client;
    this.verifier = verifier;
  }

  /** Starts polling until the cluster has an administrator, if the node was given a password. */
  static void await(ServedDatabase database, InternalClient client) {
    ScramVerifier verifier = database.options().login().administrator();
    if (verifier != null) {
      new FirstAdministrator(database, client, verifier).schedulePoll(POLL_MILLIS);
    }
  }

  private void schedulePoll(long millis) {
    database.timer().schedule(this::poll, millis, TimeUnit.MILLISECONDS);
  }

  private void poll() {
    try {
      if (!database.leads() || !ServingGate.isOpen(database)) {
        schedulePoll(POLL_MILLIS);
      } else if (!database.replica().users().hasAdministrator()) {
        make();
      }
    } catch (RuntimeException e) {
      LOG.error("could not create the first administrator", e);
      schedulePoll(AFTER_FAILURE_MILLIS);
    }
  }

  private void make() {
    String verb = database.replica().users().rightsOf(NAME) != null ? "ALTER" : "CREATE";
    client
        .write(verb + " USER " + NAME + " SUPERUSER PASSWORD '" + verifier.toText() + "'")
        .whenComplete((answer, failure) -> {
          if (failure == null) {
            LOG.info("created the user {} with all rights", NAME);
          } else {
            LOG.warn("could not create the user {}: {}", NAME, failure.getMessage());
          }
          schedulePoll(failure == null ? POLL_MILLIS : AFTER_FAILURE_MILLIS);
        });
  }
}
