package dev.lockstep.server.query;

/**
 * Who is at the other end of a connection.
 *
 * @param user the name; empty for {@link Kind#ANYBODY}
 */
public record Caller(Kind kind, String user) {
  public static final Caller NODE = new Caller(Kind.NODE, "node");

  public enum Kind {
    /** Nobody had to log in when the connection began. */
    ANYBODY,
    USER,
    /** A node, known by its certificate or the cluster's secret: may do everything. */
    NODE
  }
}
