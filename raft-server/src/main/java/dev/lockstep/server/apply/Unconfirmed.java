package dev.lockstep.server.apply;

/** Signals that marked entries must be rolled back, because no majority has confirmed them. */
final class Unconfirmed extends RuntimeException {
  private static final long serialVersionUID = 1L;

  Unconfirmed() {
    super(null, null, true, false);
  }
}
