package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.sqlite.Function;

/**
 * Implements {@code lockstep_setting(name, missing_ok)}, to which {@code current_setting}, SHOW,
 * {@code current_user} and {@code version()} are lowered.
 */
public final class SettingFunction extends JavaFunction {

  public static final String NAME = "lockstep_setting";

  /** The setting with the name of the client's user. Only the node gives it a value. */
  public static final String USER = "session_authorization";

  /** The setting with the role that owns what a definition creates. The node gives it a value. */
  public static final String CREATOR = "lockstep.creator";

  /** The setting with Lockstep's version. Only the node gives it a value. */
  public static final String VERSION = "lockstep.version";

  /**
   * The values of the settings that a statement does not carry, by PostgreSQL's spelling of their
   * names. Old entries read them, so another value must travel with the statement.
   */
  public static final Map<String, String> DEFAULTS =
      """
      application_name=
      backslash_quote=safe_encoding
      bytea_output=hex
      check_function_bodies=on
      client_encoding=UTF8
      client_min_messages=notice
      DateStyle=ISO, MDY
      default_tablespace=
      default_transaction_deferrable=off
      default_transaction_isolation=serializable
      default_transaction_read_only=off
      extra_float_digits=3
      idle_in_transaction_session_timeout=0
      integer_datetimes=on
      IntervalStyle=postgres
      lc_collate=C
      lc_ctype=C.UTF-8
      lock_timeout=0
      max_function_args=100
      max_identifier_length=63
      max_index_keys=32
      max_prepared_transactions=0
      role=none
      row_security=on
      search_path="$user", public
      server_encoding=UTF8
      server_version=15.0
      server_version_num=150000
      session_replication_role=origin
      standard_conforming_strings=on
      statement_timeout=0
      synchronous_commit=on
      TimeZone=UTC
      transaction_isolation=serializable
      transaction_read_only=off
      """
          .lines()
          .map(line -> line.split("=", 2))
          .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1]));

  private static final Map<String, String> SPELLINGS = new TreeMap<>();

  static {
    DEFAULTS.keySet().forEach(name -> SPELLINGS.put(SqlNames.lower(name), name));
  }

  private final StatementContext context;

  private SettingFunction(StatementContext context) {
    this.context = context;
  }

  public static void register(Connection connection, StatementContext context) throws SQLException {
    Function.create(connection, NAME, new SettingFunction(context), 2, 0);
  }

  /** Returns the role that SET ROLE has chosen in some settings, or else the client's user. */
  public static String currentUser(UnaryOperator<String> settings) {
    String role = settings.apply("role");
    return role == null || role.equals("none") ? Objects.toString(settings.apply(USER), "") : role;
  }

  /** Returns PostgreSQL's spelling of a name in lower case, such as {@code TimeZone}. */
  public static String spellingOf(String name) {
    return SPELLINGS.getOrDefault(name, name);
  }

  @Override
  void call() throws SQLException {
    String name = value_text(0);
    if (name == null || value_text(1) == null) {
      result();
      return;
    }
    Map<String, String> settings = context.settings();
    if (settings.isEmpty()) {
      error(
          "the session's settings are not known here, because a table or trigger was changed at the"
              + " same time: run the statement again");
      return;
    }
    String key = SqlNames.lower(name);
    String value = settings.getOrDefault(key, DEFAULTS.get(spellingOf(key)));
    if (value == null && value_long(1) == 0) {
      error(
          new InvalidValueException(
                  SqlState.UNDEFINED_OBJECT.code(),
                  "unrecognized configuration parameter \"" + name + "\"")
              .encoded());
    } else {
      returnValue(value);
    }
  }
}
