package dev.lockstep.server.query;

import dev.lockstep.protocol.scram.ScramVerifier;

/**
 * The identity of a connection's client.
 *
 * @param user the name; empty for {@link Kind#ANYBODY}
 * @param userId the id that the user had at the login; null without such a login
 * @param verifier the verifier that a login by user and password has matched; otherwise null
 * @param isBeside whether the client has shown the key of another connection instead of logging in
 */
public record Caller(
    Kind kind, String user, String userId, ScramVerifier verifier, boolean isBeside) {
  public static final Caller NODE = new Caller(Kind.NODE, "node");

  public Caller(Kind kind, String user) {
    this(kind, user, null, null);
  }

  public Caller(Kind kind, String user, String userId, ScramVerifier verifier) {
    this(kind, user, userId, verifier, false);
  }

  /** Returns the identity of a second connection, which only serves the one of this caller. */
  public Caller beside() {
    return new Caller(kind, user, userId, verifier, true);
  }

  public enum Kind {
    /** An anonymous client that connected while no login was required. */
    ANYBODY,
    USER,
    /** An administrator of the first database who has logged in to another database. */
    CLUSTER_ADMINISTRATOR,
    /**
     * A cluster node, authenticated by its certificate or the cluster secret. Nodes have all
     * rights.
     */
    NODE
  }
}
