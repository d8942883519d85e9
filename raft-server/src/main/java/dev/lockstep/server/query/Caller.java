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
    /** A node, known by its certificate or the cluster's secret: may do everything. */
    NODE
  }
}
