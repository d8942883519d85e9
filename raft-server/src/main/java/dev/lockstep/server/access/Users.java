package dev.lockstep.server.access;

import dev.lockstep.protocol.scram.ScramVerifier;
import dev.lockstep.sql.pipeline.statement.Privilege;
import dev.lockstep.sql.runtime.stored.AccessTable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** All users and rights as of one commit. Safe for use by several threads. */
public final class Users {
  public static final Users NONE = new Users(List.of());

  /** The kind of the row that marks an additional database, which needs no superuser of its own. */
  public static final String CLUSTER = "cluster";

  private final List<Entry> entries;
  private final Map<String, Entry> users = new TreeMap<>();
  private final Map<String, String> ids = new HashMap<>();
  private final Set<String> withoutLogin = new HashSet<>();
  private final Map<String, List<Entry>> byGrantee = new HashMap<>();

  /** The effective rights by user, computed lazily because there may be many users. */
  private final Map<String, Rights> rights = new ConcurrentHashMap<>();

  /**
   * A stable cluster-wide secret from which fake password verifiers for unknown users are derived,
   * so that a login attempt does not reveal whether a user exists.
   */
  private final byte[] secret;

  /**
   * A row of the table of users and rights.
   *
   * @param kind {@code user}, {@code id}, {@code role}, {@code database}, {@code schema}, {@code
   *     table}, {@code secret}, {@link AccessTable#NO_LOGIN}, {@link #CLUSTER}, or that of a
   *     default privilege
   * @param object the role that the grantee has, or the schema or table that the rights are for
   * @param rights a set of {@link Privilege}s
   * @param verifier the user's password verifier, or null if there is no password; for the kinds
   *     {@code id} and {@code secret}, their random value
   */
  public record Entry(String grantee, String kind, String object, int rights, String verifier) {
    /** Omits the password verifier. */
    @Override
    public String toString() {
      return grantee + " " + kind + " " + object + " " + Privilege.describe(rights);
    }
  }

  public Users(List<Entry> entries) {
    this.entries = List.copyOf(entries);
    String unknown = "";
    for (Entry entry : entries) {
      byGrantee.computeIfAbsent(entry.grantee(), grantee -> new ArrayList<>()).add(entry);
      if (entry.kind().equals("user")) {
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

  private Rights find(String user) {
    Set<String> roles = new HashSet<>(List.of(user, AccessTable.EVERYBODY));
    Deque<String> open = new ArrayDeque<>(roles);
    int database = 0;
    Map<String, Integer> schemas = new HashMap<>();
    Map<String, Integer> tables = new HashMap<>();
    while (!open.isEmpty()) {
      for (Entry entry : byGrantee.getOrDefault(open.pop(), List.of())) {
        switch (entry.kind()) {
          case "user", "database" -> database |= entry.rights();
          case "schema" -> schemas.merge(entry.object(), entry.rights(), (a, b) -> a | b);
          case "table" -> tables.merge(entry.object(), entry.rights(), (a, b) -> a | b);
          case "role" -> {
            if (roles.add(entry.object())) {
              open.push(entry.object());
            }
          }
          default -> {}
        }
      }
    }
    return new Rights(database, schemas, tables);
  }

  public boolean isEmpty() {
    return users.isEmpty();
  }

  /** Returns the user's effective rights, or null if there is no such user. */
  public Rights rightsOf(String user) {
    return users.containsKey(user) ? rights.computeIfAbsent(user, this::find) : null;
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
    return entries.stream().anyMatch(entry -> entry.kind().equals(CLUSTER))
        || users.values().stream()
            .anyMatch(entry -> mayLogIn(entry) && rightsOf(entry.grantee()).isSuperuser());
  }

  private boolean mayLogIn(Entry user) {
    return user.verifier() != null && !withoutLogin.contains(user.grantee());
  }

  /**
   * Returns a user's SCRAM password verifier. For an unknown user, returns a realistic fake, so
   * that clients cannot find out which users exist.
   */
  public ScramVerifier verifierOf(String user) {
    Entry entry = users.get(user);
    ScramVerifier known =
        entry == null || !mayLogIn(entry) ? null : ScramVerifier.parse(entry.verifier());
    return known != null ? known : ScramVerifier.ofUnknown(user, secret);
  }

  /** Returns all rows of users and rights, for display in the system tables. */
  public List<Entry> entries() {
    return entries;
  }
}
