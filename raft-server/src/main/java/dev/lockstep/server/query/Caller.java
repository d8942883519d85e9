package dev.lockstep.server.query;

/**
 * The identity of a connection's client.
 *
 * @param user the name; empty for {@link Kind#ANYBODY}
 */
public record Caller(Kind kind, String user) {
  public static final Caller NODE = new Caller(Kind.NODE, "node");

  public enum Kind {
    /** An anonymous client that connected while no login was required. */
    ANYBODY,
    USER,
    /**
     * A cluster node, authenticated by its certificate or the cluster secret. Nodes have all
     * rights.
     */
    NODE
  }
}
