package dev.lockstep.server.access;

import dev.lockstep.protocol.scram.ScramVerifier;
import dev.lockstep.sql.runtime.access.AccessList;
import dev.lockstep.sql.runtime.access.AccessRow;
import dev.lockstep.sql.runtime.access.Rights;
import dev.lockstep.sql.runtime.stored.AccessTable;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** All users and rights as of one commit. Safe for use by several threads. */
public final class Users {
  public static final Users NONE = new Users(new AccessList(List.of()));

  /** The kind of the row that marks an additional database, which needs no superuser of its own. */
  public static final String CLUSTER = "cluster";

  private final AccessList access;
  private final Map<String, AccessRow> users = new TreeMap<>();
  private final Map<String, String> ids = new HashMap<>();
  private final Set<String> withoutLogin = new HashSet<>();

  /**
   * A stable cluster-wide secret from which fake password verifiers for unknown users are derived,
   * so that a login attempt does not reveal whether a user exists.
   */
  private final byte[] secret;

  public Users(AccessList access) {
    this.access = access;
    String unknown = "";
    for (AccessRow entry : access.rows()) {
      if (entry.kind().equals(AccessRow.USER)) {
        users.put(entry.grantee(), entry);
      } else if (entry.kind().equals("id")) {
        ids.put(entry.grantee(), entry.verifier());
      } else if (entry.kind().equals(AccessTable.NO_LOGIN) && entry.verifier() != null) {
        withoutLogin.add(entry.grantee());
      } else if (entry.kind().equals("secret")) {
        unknown = entry.verifier();
      }
    }
    this.secret = unknown.getBytes(StandardCharsets.UTF_8);
  }

  public boolean isEmpty() {
    return users.isEmpty();
  }

  /** Returns the user's effective rights, or null if there is no such user. */
  public Rights rightsOf(String user) {
    return access.rightsOf(user);
  }

  /**
   * Returns what tells a user from earlier and later users of the same name. It is empty for a user
   * that version 0.3.0 or an older one has created.
   */
  public String idOf(String user) {
    return ids.getOrDefault(user, "");
  }

  /**
   * Returns whether there is a superuser who has a password and can therefore log in. An additional
   * database always has those of the first.
   */
  public boolean hasAdministrator() {
    return access.rows().stream().anyMatch(entry -> entry.kind().equals(CLUSTER))
        || users.values().stream()
            .anyMatch(entry -> mayLogIn(entry) && rightsOf(entry.grantee()).isSuperuser());
  }

  private boolean mayLogIn(AccessRow user) {
    return user.verifier() != null && !withoutLogin.contains(user.grantee());
  }

  /**
   * Returns a user's SCRAM password verifier. For an unknown user, returns a realistic fake, so
   * that clients cannot find out which users exist.
   */
  public ScramVerifier verifierOf(String user) {
    AccessRow entry = users.get(user);
    ScramVerifier known =
        entry == null || !mayLogIn(entry) ? null : ScramVerifier.parse(entry.verifier());
    return known != null ? known : ScramVerifier.ofUnknown(user, secret);
  }

  public AccessList access() {
    return access;
  }
}
