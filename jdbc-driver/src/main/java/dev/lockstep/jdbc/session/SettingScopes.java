package dev.lockstep.jdbc.session;

import dev.lockstep.protocol.SessionSettings;

/**
 * The changed settings of a session at one point of a transaction. A rollback returns to an earlier
 * instance.
 *
 * @param ofSession what a commit keeps
 * @param current the same, with what SET LOCAL has changed
 */
record SettingScopes(SessionSettings ofSession, SessionSettings current) {

  static final SettingScopes NONE = new SettingScopes(SessionSettings.NONE, SessionSettings.NONE);

  /** Whether the name is one of the application's own, such as {@code app.user}. */
  static boolean isCustom(String name) {
    return name.indexOf('.') >= 0;
  }

  /** Sets a value, or resets the setting if that is null. */
  SettingScopes with(String name, String value, boolean isLocal) {
    String kept = value == null && isCustom(name) ? "" : value;
    return new SettingScopes(
        isLocal ? ofSession : ofSession.with(name, kept), current.with(name, kept));
  }

  /** Returns these settings with the values that one of them has in other scopes. */
  SettingScopes keeping(String name, SettingScopes other) {
    return new SettingScopes(
        ofSession.with(name, other.ofSession.get(name)),
        current.with(name, other.current.get(name)));
  }

  SettingScopes committed() {
    return rolledBackTo(new SettingScopes(ofSession, ofSession));
  }

  /** Returns the earlier state. As in PostgreSQL, a custom setting stays known, and is empty. */
  SettingScopes rolledBackTo(SettingScopes earlier) {
    SettingScopes result = earlier;
    for (String name : current.values().keySet()) {
      if (isCustom(name) && earlier.current.get(name) == null) {
        result = result.with(name, "", false);
      }
    }
    return result;
  }
}
