package dev.lockstep.sql.ddl.hint;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Handles SET, RESET and {@code set_config}. A connection has no such settings, so a value is
 * accepted only if it changes no result, or describes what Lockstep does anyway.
 */
final class SessionSettings {
  private static final String SET = "^SET (?:SESSION |LOCAL )?";
  private static final String ON = "on|true|yes|1";
  private static final String OFF = "off|false|no|0";

  /** The settings for planning, memory, storage and logging. */
  private static final Pattern TUNING =
      Pattern.compile(
          "(enable|log|jit|max_parallel|effective)_\\w+|\\w+_(cost|mem|buffers|collapse_limit)|jit"
              + "|application_name|check_function_bodies|client_min_messages|default_statistics_target"
              + "|default_table_access_method|default_tablespace|default_toast_compression"
              + "|(default_)?transaction_isolation|escape_string_warning|plan_cache_mode"
              + "|row_security|synchronous_commit|xmloption");

  /** A setting that matters: a regular expression for Lockstep's value, and what to do instead. */
  private record Fixed(String values, String remedy) {}

  private static final Map<String, Fixed> FIXED =
      Map.of(
          "search_path",
              new Fixed("|(.*,)?[ \"]*(public|main)[ \"]*(,.*)?", "the only schema is public"),
          "timezone",
              new Fixed(
                  "(etc/)?(utc|gmt)|\\+?0+(:00)?|local", "times are in UTC, so use AT TIME ZONE"),
          "client_encoding", new Fixed("utf-?8|unicode", "texts are always Unicode"),
          "standard_conforming_strings", new Fixed(ON, "write E'…' for a text with escapes"),
          "datestyle", new Fixed("iso(, ?(mdy|ymd))?", "use to_char and to_date"),
          "bytea_output", new Fixed("hex", "use encode"),
          "extra_float_digits", new Fixed("[123]", "use round"),
          "default_with_oids", new Fixed(OFF, "use an identity column"),
          "default_transaction_read_only", new Fixed(OFF, "use Connection.setReadOnly"),
          "session_replication_role",
              new Fixed("origin|local", "use PRAGMA foreign_keys = OFF, and drop the triggers"));

  /** The settings that also have a syntax of their own. */
  private static final Map<String, String> KEYWORDS =
      Map.of("TIME ZONE", "timezone", "NAMES", "client_encoding", "SCHEMA", "search_path");

  private SessionSettings() {}

  static void remove(HintedStatement statement) throws StatementException {
    Outline all = statement.outline;
    Outline keyword = all.find(SET + "(TIME ZONE|NAMES|SCHEMA) \\S+$");
    if (all.is("RESET (\\S+|TIME ZONE|SESSION AUTHORIZATION)")) {
      statement.skip("RESET is ignored: every setting has its default");
    } else if (all.is(
        SET
            + "(CHARACTERISTICS AS )?TRANSACTION ISOLATION LEVEL (SERIALIZABLE|REPEATABLE READ|READ"
            + " (UN)?COMMITTED)")) {
      statement.skip("the isolation level is ignored: transactions are serializable");
    } else if (keyword != null) {
      statement.skip(warning(KEYWORDS.get(keyword.toString()), all.value()));
    } else if (all.is(SET + "\\S+ (=|TO) .+")) {
      String name = String.join(".", all.find("(\\S+) (?:=|TO)").names());
      String value =
          all.find("(?:=|TO) (.+)").items().stream()
              .map(item -> item.is("\\S+") ? item.value() : item.sql())
              .collect(Collectors.joining(","));
      statement.skip(warning(SqlNames.lower(name), value));
    } else if (all.is("SELECT (PG_CATALOG\\.)?SET_CONFIG <>")) {
      setConfig(statement, all.find("(<>)").elements());
    }
  }

  private static void setConfig(HintedStatement statement, List<Outline> arguments)
      throws StatementException {
    if (arguments.size() == 3 && arguments.stream().allMatch(each -> each.is("'|TRUE|FALSE"))) {
      String value = arguments.get(1).value();
      statement.warn(warning(SqlNames.lower(arguments.get(0).value()), value));
      statement.replace(statement.outline, "SELECT " + Words.string(value) + " AS set_config");
    }
  }

  /** Returns the warning for a harmless setting, and refuses any other. */
  private static String warning(String name, String value) throws StatementException {
    String ignored = "the setting " + name + " is ignored: ";
    Fixed fixed = FIXED.get(name);
    if (name.matches("\\w+_timeout")) {
      return ignored + "the node's limits and Statement.setQueryTimeout apply";
    } else if (TUNING.matcher(name).matches()) {
      return ignored + "it changes no result";
    } else if (fixed == null) {
      throw Refusal.unsupported(
          "the setting "
              + name
              + " is not supported; leave it out, or pass its value as a parameter");
    } else if (!SqlNames.lower(value).matches("default|" + fixed.values())) {
      throw Refusal.unsupported(
          "the setting " + name + " = " + value + " is not supported; " + fixed.remedy());
    }
    return ignored + "Lockstep always behaves this way";
  }
}
