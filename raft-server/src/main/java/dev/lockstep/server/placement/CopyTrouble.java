package dev.lockstep.server.placement;

import java.util.stream.Stream;

/**
 * Why a node's copy of a database does not serve. A node can report this without having a copy.
 *
 * @param cause what has happened to the copy, as a phrase without a full stop
 */
public record CopyTrouble(State state, String cause) {
  /** How far the repair is. */
  public enum State {
    /** The copy does not open, for a reason that may pass. The node tries again. */
    CLOSED,
    /** Files are missing or damaged, and the repair has not begun. */
    DAMAGED,
    /** The copy is set aside, and its replacement does not serve yet. */
    REPAIRING
  }

  String encode() {
    return state + " " + cause;
  }

  /** Reads a status value. A state that only a later version knows counts as closed. */
  static CopyTrouble decode(String text) {
    String[] fields = text.split(" ", 2);
    return new CopyTrouble(
        Stream.of(State.values())
            .filter(state -> state.name().equals(fields[0]))
            .findFirst()
            .orElse(State.CLOSED),
        fields[1]);
  }
}
