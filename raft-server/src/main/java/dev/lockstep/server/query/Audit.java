package dev.lockstep.server.query;

import dev.lockstep.server.request.ServedDatabase;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs logins and changes to the separate logger {@code dev.lockstep.audit}. Entries contain no
 * secrets, and client-supplied names are stripped of line breaks.
 */
public final class Audit {
  private static final Logger LOG = LoggerFactory.getLogger("dev.lockstep.audit");

  private Audit() {}

  /** Returns the {@code peer} of an entry, followed by the database unless that is the first. */
  public static String origin(String peer, ServedDatabase database) {
    return database.isFirst() ? peer : peer + " database=" + database.name();
  }

  public static void loggedIn(String user, String peer, boolean tls) {
    LOG.info("login user={} peer={} tls={}", clean(user), peer, tls);
  }

  public static void refused(String user, String peer, String why) {
    LOG.warn("login refused user={} peer={} reason={}", clean(user), peer, clean(why));
  }

  static void denied(Caller caller, String peer, String why) {
    LOG.warn("denied user={} peer={} reason={}", clean(caller.user()), peer, clean(why));
  }

  /**
   * Logs that a client has requested a change to the schema, users or privileges. The change has
   * not run yet and may still fail.
   */
  static void changes(Caller caller, String peer, String what) {
    LOG.info("change user={} peer={} statement={}", clean(caller.user()), peer, clean(what));
  }

  private static String clean(String text) {
    return "\"" + text.replaceAll("[\\p{Cntrl}\"]", "?") + "\"";
  }
}
