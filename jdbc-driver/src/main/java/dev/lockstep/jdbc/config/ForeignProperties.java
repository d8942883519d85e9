package dev.lockstep.jdbc.config;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Handles properties of other drivers that users and tools pass along. A property that matches
 * Lockstep's behavior is accepted, and one that only tunes the other product is ignored with a
 * warning. A property that Lockstep cannot honor is rejected, never silently ignored.
 */
final class ForeignProperties {
  /** The sqlite-jdbc property with the flags for opening a file. The lowest bit is READONLY. */
  private static final String OPEN_MODE = "open_mode";

  /** The sqlite-jdbc properties for storage, caching, locking and date formats. */
  private static final Set<String> SQLITE_TUNING =
      Set.of(
          "application_id",
          "auto_vacuum",
          "automatic_index",
          "busy_timeout",
          "cache_size",
          "cache_spill",
          "count_changes",
          "date_class",
          "date_precision",
          "date_string_format",
          "default_cache_size",
          "empty_result_callback",
          "enable_load_extension",
          "full_column_names",
          "fullsync",
          "incremental_vacuum",
          "jdbc.explicit_readonly",
          "journal_mode",
          "journal_size_limit",
          "legacy_file_format",
          "locking_mode",
          "max_page_count",
          "mmap_size",
          "page_size",
          "reverse_unordered_selects",
          "secure_delete",
          "shared_cache",
          "short_column_names",
          "synchronous",
          "temp_store",
          "temp_store_directory",
          "transaction_mode",
          "user_version",
          "wal_autocheckpoint");

  /**
   * The sqlite-jdbc properties that change SQL semantics. Lockstep's behavior is fixed, so each
   * property maps to the only values that are accepted for it.
   */
  private static final Map<String, Set<String>> SQLITE_MEANING =
      Map.of(
          "case_sensitive_like", Set.of("false", "off", "0", "no"),
          "defer_foreign_keys", Set.of("false", "off", "0", "no"),
          "encoding", Set.of("utf-8", "utf8", "\"utf-8\"", "'utf-8'"),
          "foreign_keys", Set.of("true", "on", "1", "yes"),
          "jdbc.get_generated_keys", Set.of("true", "on", "1", "yes"),
          "legacy_alter_table", Set.of("false", "off", "0", "no"),
          "read_uncommitted", Set.of("false", "off", "0", "no"),
          "recursive_triggers", Set.of("false", "off", "0", "no"));

  /** Properties of pgjdbc and other drivers that tune the client without affecting results. */
  private static final Set<String> CLIENT_TUNING =
      Set.of(
          "assumeMinServerVersion",
          "binaryTransfer",
          "cancelSignalTimeout",
          "hostRecheckSeconds",
          "logUnclosedConnections",
          "prepareThreshold",
          "preparedStatementCacheQueries",
          "preparedStatementCacheSizeMiB",
          "receiveBufferSize",
          "reWriteBatchedInserts",
          "sendBufferSize",
          "tcpNoDelay");

  /** Properties that enable TLS, with certificate verification, in other drivers. */
  private static final Set<String> SWITCHES = Set.of("ssl", "useSSL", "requireSSL");

  /** The values that disable TLS in other drivers. */
  private static final Set<String> NO_TLS = Set.of("false", "disable", "disabled");

  private ForeignProperties() {}

  /** Returns whether the name is a recognized property of another driver. */
  static boolean isKnown(String name) {
    return isOfTls(name)
        || name.equals("hexkey_mode")
        || name.equals("cipher")
        || name.equals(OPEN_MODE)
        || SQLITE_MEANING.containsKey(name)
        || SQLITE_TUNING.contains(name)
        || name.startsWith("limit_")
        || CLIENT_TUNING.contains(name);
  }

  private static boolean isOfTls(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    return lower.startsWith("ssl") || lower.equals("usessl") || lower.equals("requiressl");
  }

  /**
   * Applies a property of another driver.
   *
   * @return false if the property is not recognized
   * @throws SQLException if Lockstep cannot honor the property
   */
  static boolean take(ConnectionSettings settings, String name, String value) throws SQLException {
    String asked = value.strip().toLowerCase(Locale.ROOT);
    if (isOfTls(name)) {
      takeTls(settings, name, asked);
    } else if (name.equals("hexkey_mode") || name.equals("cipher")) {
      throw DriverSqlState.NOT_SUPPORTED.exception(
          "property " + name + ": nodes do not encrypt their files");
    } else if (name.equals(OPEN_MODE)) {
      if (isReadOnly(value)) {
        settings.set(ConnectionProperty.READ_ONLY.name(), "true");
      }
    } else if (SQLITE_MEANING.containsKey(name)) {
      if (!SQLITE_MEANING.get(name).contains(asked)) {
        throw DriverSqlState.INVALID_ARGUMENT.exception(
            "property "
                + name
                + " has a value that this database does not have: all clients share its settings;"
                + " allowed is "
                + SQLITE_MEANING.get(name).stream().sorted().findFirst().orElseThrow());
      }
    } else if (SQLITE_TUNING.contains(name)
        || name.startsWith("limit_")
        || CLIENT_TUNING.contains(name)) {
      settings.warn("the property '" + name + "' is ignored");
    } else {
      return false;
    }
    return true;
  }

  private static void takeTls(ConnectionSettings settings, String name, String asked)
      throws SQLException {
    if (name.equalsIgnoreCase(ConnectionProperty.SSL_MODE.name())) {
      settings.set(ConnectionProperty.SSL_MODE.name(), asked);
    } else if ((asked.isEmpty() || asked.equals("true")) && SWITCHES.contains(name)) {
      settings.set(ConnectionProperty.SSL_MODE.name(), "verify-full");
    } else if (!NO_TLS.contains(asked)) {
      throw DriverSqlState.NOT_SUPPORTED.exception(
          "property " + name + ": use sslmode and sslrootcert for TLS");
    }
  }

  private static boolean isReadOnly(String flags) throws SQLException {
    try {
      return (Integer.decode(flags.strip()) & 1) != 0;
    } catch (NumberFormatException e) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(
          "property " + OPEN_MODE + " has a value that is not allowed; a number is expected");
    }
  }
}
