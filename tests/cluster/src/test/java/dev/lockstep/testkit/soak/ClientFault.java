package dev.lockstep.testkit.soak;

import java.util.ArrayList;
import java.util.List;

/** A fault between a client and its node: a message of one write stalls, and something follows. */
record ClientFault(Stalled stalled, Sequel sequel) {
  enum Stalled {
    /** The node gets the request late, usually after the call has ended. */
    REQUEST,
    /** The node has executed the request with success, and the client does not hear of it. */
    ANSWER
  }

  enum Sequel {
    /** The connection breaks. */
    CUT,
    /** The connection breaks, and the client's later requests stall too. */
    ISOLATION,
    QUERY_TIMEOUT,
    NETWORK_TIMEOUT,
    /** The application cancels the statement, and then the stall ends. */
    CANCEL,
    /** The application cancels the statement, and then the connection breaks. */
    CANCEL_AND_CUT
  }

  static List<ClientFault> all() {
    List<ClientFault> all = new ArrayList<>();
    for (Stalled stalled : Stalled.values()) {
      for (Sequel sequel : Sequel.values()) {
        all.add(new ClientFault(stalled, sequel));
      }
    }
    return all;
  }

  @Override
  public String toString() {
    return "stalled " + SoakReport.words(stalled) + ", then " + SoakReport.words(sequel);
  }
}
