package dev.lockstep.sql.ddl.hint;

import dev.lockstep.sql.catalog.SearchPath;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.SettingFunction;
import dev.lockstep.sql.syntax.Utility;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Handles SHOW, and the SET and {@code set_config} that reach a node. The driver keeps the settings
 * that have an effect. So a value is accepted here only if it changes no result, or describes what
 * Lockstep does anyway.
 */
final class SessionSettings {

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
          "client_encoding", new Fixed("utf-?8|unicode", "texts are always Unicode"),
          "standard_conforming_strings", new Fixed(ON, "write E'…' for a text with escapes"),
          "datestyle",
              new Fixed("iso(, ?(mdy|ymd|us))?|(mdy|us)(, ?iso)?", "use to_char and to_date"),
          "bytea_output", new Fixed("hex", "use encode"),
          "extra_float_digits", new Fixed("[123]", "use round"),
          "default_with_oids", new Fixed(OFF, "use an identity column"),
          "default_transaction_read_only", new Fixed(OFF, "use Connection.setReadOnly"),
          "session_replication_role",
              new Fixed("origin|local", "use PRAGMA foreign_keys = OFF, and drop the triggers"));

  private SessionSettings() {}

  static Hints translate(Utility.Setting setting) throws StatementException {
    refuseIfOfTheDriver(setting.name());
    String query = "SELECT " + Words.string(setting.value()) + " AS set_config";
    return new Hints(
        setting.isQuery() ? query : "", List.of(warning(setting.name(), setting.value())));
  }

  static Hints reset(String name) throws StatementException {
    refuseIfOfTheDriver(name);
    return Hints.skip("RESET is ignored: the setting has its default");
  }

  /** A node cannot change what the driver keeps, and skipping the change would alter results. */
  private static void refuseIfOfTheDriver(String name) throws StatementException {
    if (name.contains(".") || name.equals(SearchPath.SETTING) || name.matches("timezone|all")) {
      throw Refusal.unsupported(
          "the setting "
              + name
              + " is not supported here; the JDBC driver changes it outside routines and batches,"
              + " to a constant with SET or to any value with SELECT set_config(…)");
    }
  }

  static Hints show(String name) throws StatementException {
    if (name.equals("all")) {
      throw Refusal.unsupported("SHOW ALL is not supported; name a setting");
    }
    return new Hints(
        "SELECT %s(%s, FALSE) AS \"%s\""
            .formatted(
                SettingFunction.NAME,
                Words.string(name),
                SettingFunction.spellingOf(name).replace("\"", "\"\"")),
        List.of());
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
