package dev.lockstep.server.log.jraft.transport;

/**
 * Says which data directory answers at a member's address. The engine knows only addresses.
 *
 * @param member the member's id; empty if the peer does not say who it is, as up to version 0.4.0
 * @param id the random id of its data directory
 * @param listVersion the version of its member list if that list includes it; otherwise 0
 */
public record Incarnation(String member, String id, long listVersion) {
  static final Incarnation UNKNOWN = new Incarnation("", "", 0);

  String text() {
    return member.isEmpty() ? "" : member + " " + id + " " + listVersion;
  }

  /** Reads a {@link #text}, and ignores the words that a later version may add. */
  static Incarnation parse(String text) throws PeerProtocolException {
    if (text.isEmpty()) {
      return UNKNOWN;
    }
    String[] words = text.split(" ", -1);
    if (words.length < 3 || words[0].isEmpty() || !words[2].matches("[0-9]{1,18}")) {
      throw new PeerProtocolException("does not say which member it is");
    }
    return new Incarnation(words[0], words[1], Long.parseLong(words[2]));
  }
}
