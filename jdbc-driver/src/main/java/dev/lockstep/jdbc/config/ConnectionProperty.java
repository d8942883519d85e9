package dev.lockstep.jdbc.config;

import dev.lockstep.jdbc.link.ReadConsistency;
import dev.lockstep.jdbc.link.ReadTarget;
import dev.lockstep.jdbc.link.SslMode;
import dev.lockstep.jdbc.value.DateTimeForm;
import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.WireTransactionMode;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A connection property: its name in URLs and {@link java.util.Properties}, its default in a new
 * database of PostgreSQL's kind, its parser and its description. {@link #ALL} feeds the URL parser,
 * {@code getPropertyInfo} and the documentation.
 *
 * @param <T> the type of the parsed value
 */
public final class ConnectionProperty<T> {
  private static final Pattern SIZE = Pattern.compile("([0-9]{1,9})([kKmM]?)");

  /** The maximum size of the rows in one response within a transaction. */
  private static final int RESULT_SIZE_MAX = 15 << 20;

  public static final ConnectionProperty<String> USER =
      new ConnectionProperty<>("user", "", text("a name"), "User name, if the cluster has users.");

  public static final ConnectionProperty<String> PASSWORD =
      new ConnectionProperty<>(
          "password",
          "",
          text("a password"),
          "The user's password. It is never sent: the driver proves that it knows it"
              + " (SCRAM-SHA-256).");

  public static final ConnectionProperty<SslMode> SSL_MODE =
      new ConnectionProperty<>(
          "sslmode",
          "prefer",
          choice(
              Map.entry("disable", SslMode.DISABLE),
              Map.entry("allow", SslMode.PREFER),
              Map.entry("prefer", SslMode.PREFER),
              Map.entry("require", SslMode.REQUIRE),
              Map.entry("verify-ca", SslMode.VERIFY_CA),
              Map.entry("verify-full", SslMode.VERIFY_FULL)),
          "disable: never encrypted. prefer: if the node has a certificate. require: always."
              + " verify-ca: also checks the authority of the certificate. verify-full: also checks"
              + " the node's name; the default with sslrootcert.");

  public static final ConnectionProperty<String> SSL_ROOT_CERT =
      new ConnectionProperty<>(
          "sslrootcert",
          "",
          text("a file"),
          "PEM file with the trusted authorities. Empty: those of the JVM.");

  public static final ConnectionProperty<Integer> CONNECT_TIMEOUT =
      new ConnectionProperty<>(
          "connectTimeout", "10s", duration(1), "Time to connect to one node." + unit());

  static final ConnectionProperty<Integer> LOGIN_TIMEOUT =
      new ConnectionProperty<>(
          "loginTimeout",
          "30s",
          duration(1),
          "Time to open a connection, all nodes together." + unit());

  public static final ConnectionProperty<Integer> SOCKET_TIMEOUT =
      new ConnectionProperty<>(
          "socketTimeout",
          "0",
          duration(0),
          "How long to wait for an answer before the connection is closed. 0: no limit. A dead node"
              + " is noticed without it."
              + unit());

  public static final ConnectionProperty<Boolean> TCP_KEEP_ALIVE =
      new ConnectionProperty<>(
          "tcpKeepAlive", "true", flag(), "Whether to use TCP keep-alive for idle connections.");

  public static final ConnectionProperty<Integer> FAILOVER_TIMEOUT =
      new ConnectionProperty<>(
          "failoverTimeout",
          "30s",
          duration(0),
          "How long a statement is retried while there is no leader." + unit());

  public static final ConnectionProperty<ReadConsistency> READ_CONSISTENCY =
      new ConnectionProperty<>(
          "readConsistency",
          "linearizable",
          choice(
              Map.entry("linearizable", ReadConsistency.LINEARIZABLE),
              Map.entry("session", ReadConsistency.SESSION),
              Map.entry("process", ReadConsistency.PROCESS),
              Map.entry("bounded", ReadConsistency.BOUNDED),
              Map.entry("local", ReadConsistency.LOCAL)),
          "How fresh reads are: linearizable sees all acknowledged writes, session those of this"
              + " connection, process those of all connections of this process to the same hosts,"
              + " bounded a state at most maxStaleness old, local what the node has.");

  public static final ConnectionProperty<Integer> MAX_STALENESS =
      new ConnectionProperty<>(
          "maxStaleness",
          "5s",
          duration(0),
          "How old a read may be with readConsistency=bounded, or from a replica." + unit());

  public static final ConnectionProperty<String> REPLICA =
      new ConnectionProperty<>(
          "replica",
          "",
          text("a directory"),
          "Directory for a local copy of the tables of replicaFeed, which answers queries. Makes"
              + " process the default readConsistency.");

  public static final ConnectionProperty<String> REPLICA_FEED =
      new ConnectionProperty<>(
          "replicaFeed", "", text("a name"), "The feed that the replica follows.");

  public static final ConnectionProperty<Integer> REPLICA_IDLE_TIMEOUT =
      new ConnectionProperty<>(
          "replicaIdleTimeout",
          "10s",
          duration(0),
          "How long the replica stays open after its last connection." + unit());

  public static final ConnectionProperty<ReadTarget> TARGET_SERVER_TYPE =
      new ConnectionProperty<>(
          "targetServerType",
          "primary",
          choice(
              Map.entry("primary", ReadTarget.PRIMARY),
              Map.entry("any", ReadTarget.ANY),
              Map.entry("preferFollower", ReadTarget.PREFER_FOLLOWER)),
          "Which node serves a read-only connection: primary (the leader), any, or"
              + " preferFollower.");

  public static final ConnectionProperty<Boolean> LOAD_BALANCE_HOSTS =
      new ConnectionProperty<>(
          "loadBalanceHosts",
          "true",
          flag(),
          "Whether preferFollower takes a random follower, or the first one that can be reached.");

  /** The connection's first level; empty if the application cannot change the level. */
  public static final ConnectionProperty<Optional<Isolation>> ISOLATION =
      new ConnectionProperty<>(
          "isolation",
          "readCommitted",
          choice(
              Map.entry("alwaysSerializable", Optional.<Isolation>empty()),
              Map.entry("serializable", Optional.of(Isolation.SERIALIZABLE)),
              Map.entry("readCommitted", Optional.of(Isolation.READ_COMMITTED))),
          "readCommitted or serializable: the first isolation level, which JDBC and SQL can then"
              + " change. alwaysSerializable: a request for another level is ignored. The default"
              + " is that of the database.");

  static final ConnectionProperty<Boolean> CERTIFY_QUERIES =
      new ConnectionProperty<>(
          "certifyQueries",
          "false",
          flag(),
          "true: a transaction at READ COMMITTED is serializable from its first write or lock on."
              + " false: it relies on row locks, as in PostgreSQL.");

  public static final ConnectionProperty<WireTransactionMode> TRANSACTION_MODE =
      new ConnectionProperty<>(
          "transactionMode",
          "queued",
          choice(
              Map.entry("queued", WireTransactionMode.QUEUED),
              Map.entry("optimistic", WireTransactionMode.OPTIMISTIC)),
          "queued: transactions wait for the rows of others. optimistic: they never wait,"
              + " and fail with 40001 if they touch the same rows.");

  static final ConnectionProperty<Boolean> REQUIRE_ROLLBACK =
      new ConnectionProperty<>(
          "requireRollback",
          "false",
          flag(),
          "Whether everything fails with 25P02 after a 40001 until rollback() in SQLite's kind, as"
              + " it always does in PostgreSQL's. Otherwise the next statement begins a new"
              + " transaction.");

  /** Whether a failed statement aborts its transaction. */
  public static final ConnectionProperty<Boolean> AUTOSAVE =
      new ConnectionProperty<>(
          "autosave",
          "never",
          // With conservative, pgjdbc survives only errors of its cached plans, which do not occur.
          choice(
              Map.entry("always", false),
              Map.entry("never", true),
              Map.entry("conservative", true)),
          "never or conservative: after a failed statement, everything fails with 25P02 until a"
              + " rollback, as in PostgreSQL. always: only that statement is undone.");

  public static final ConnectionProperty<Integer> TRANSACTION_TIMEOUT =
      new ConnectionProperty<>(
          "transactionTimeout",
          "0",
          duration(0),
          "Time of a transaction, from its first statement to its commit. After that it fails with"
              + " 25P04. 0: no limit."
              + unit());

  public static final ConnectionProperty<Integer> TRANSACTION_IDLE_TIMEOUT =
      new ConnectionProperty<>(
          "transactionIdleTimeout",
          "5m",
          duration(1),
          "Time between two statements of a transaction. After that it fails with 25P03." + unit());

  public static final ConnectionProperty<Integer> TRANSACTION_TURN_TIMEOUT =
      new ConnectionProperty<>(
          "transactionTurnTimeout",
          "1m",
          duration(1),
          "How long a statement waits for the locks of other transactions. After that it fails with"
              + " 55P03."
              + unit());

  public static final ConnectionProperty<Integer> TRANSACTION_STEPS_MAX =
      new ConnectionProperty<>(
          "transactionStepsMax",
          "0",
          integer(0, Limits.STEPS_MAX),
          "Statements of a transaction, 0 for any number. One more is refused with 54000.");

  public static final ConnectionProperty<Integer> TRANSACTION_SCRIPT_SIZE_MAX =
      new ConnectionProperty<>(
          "transactionScriptSizeMax",
          "33m",
          size(1, Limits.SCRIPT_BYTES_MAX),
          "Size of a transaction's SQL and parameters. A statement beyond it is refused with 54000."
              + sizeUnit());

  public static final ConnectionProperty<Integer> TRANSACTION_RESULT_SIZE_MAX =
      new ConnectionProperty<>(
          "transactionResultSizeMax",
          "0",
          size(0, RESULT_SIZE_MAX),
          "Size of the rows that one statement of a transaction returns, 0 for any size. A"
              + " statement that returns more is undone and fails with 54000."
              + sizeUnit());

  public static final ConnectionProperty<Integer> FAILOVER_SCRIPT_SIZE_MAX =
      new ConnectionProperty<>(
          "failoverScriptSizeMax",
          "33m",
          size(0, Limits.SCRIPT_BYTES_MAX),
          "How much SQL of a transaction the driver keeps, to continue it at another leader. A"
              + " larger transaction fails with 40001 when its leader is lost."
              + sizeUnit());

  public static final ConnectionProperty<Integer> DEFAULT_ROW_FETCH_SIZE =
      new ConnectionProperty<>(
          "defaultRowFetchSize",
          "0",
          integer(0, Integer.MAX_VALUE),
          "Rows fetched at once. 0: the node decides.");

  public static final ConnectionProperty<Boolean> READ_ONLY =
      new ConnectionProperty<>("readOnly", "false", flag(), "Whether connections start read-only.");

  public static final ConnectionProperty<String> APPLICATION_NAME =
      new ConnectionProperty<>(
          "ApplicationName",
          "",
          text("a name"),
          "Name of the application, shown in lockstep.connections.");

  static final ConnectionProperty<String> DATABASE =
      new ConnectionProperty<>(
          "database",
          "",
          text("a name"),
          "For an embedded node: the database to use. Empty: the first one.");

  public static final ConnectionProperty<String> DATABASE_PRODUCT_NAME =
      new ConnectionProperty<>(
          "databaseProductName",
          "PostgreSQL",
          text("a name"),
          "What getDatabaseProductName() returns. Tools choose their dialect by it.");

  public static final ConnectionProperty<SqlMode> SQL_MODE =
      new ConnectionProperty<>(
          "sqlMode",
          "any",
          choice(
              Map.entry("any", SqlMode.ANY),
              Map.entry("standard", SqlMode.STANDARD),
              Map.entry("sqlite", SqlMode.SQLITE)),
          "The kind that the database must have. sqlite: SQLite's; a new embedded database gets it."
              + " standard: PostgreSQL's; a database without tables is switched for good.");

  public static final ConnectionProperty<ZoneId> TIME_ZONE =
      new ConnectionProperty<>(
          "timeZone",
          "UTC",
          zone(),
          "Time zone in which Timestamp, Instant and OffsetDateTime are stored. 'system': that of"
              + " the JVM. CURRENT_TIMESTAMP is always UTC.");

  static final ConnectionProperty<Boolean> LOCAL_TIME =
      new ConnectionProperty<>(
          "localtime",
          "timeZone",
          choice(Map.entry("timeZone", true), Map.entry("UTC", false)),
          "Zone that the words localtime and utc of SQLite's date functions mean: timeZone, or"
              + " always UTC.");

  static final ConnectionProperty<DateTimeForm> DATE_TIME_FORMAT =
      new ConnectionProperty<>(
          "dateTimeFormat",
          "text",
          choice(
              Map.entry("text", DateTimeForm.TEXT),
              Map.entry("textMillis", DateTimeForm.TEXT_MILLIS),
              Map.entry("epochMillis", DateTimeForm.EPOCH_MILLIS),
              Map.entry("epochSeconds", DateTimeForm.EPOCH_SECONDS),
              Map.entry("julianDay", DateTimeForm.JULIAN_DAY)),
          "How dates and times are stored. textMillis always writes milliseconds, as SQLite's"
              + " strftime('%f') does. The last three are date_class=INTEGER of sqlite-jdbc, the"
              + " same with date_precision=SECONDS, and date_class=REAL.");

  static final ConnectionProperty<Optional<DateTimeFormatter>> DATE_TIME_PATTERN =
      new ConnectionProperty<>(
          "dateTimePattern",
          "",
          pattern(),
          "Pattern for dateTimeFormat=text, such as yyyy-MM-dd HH:mm:ss.SSS, as in"
              + " date_string_format of sqlite-jdbc. Empty: SQLite's own forms.");

  public static final ConnectionProperty<Boolean> DATE_TIME_OBJECTS =
      new ConnectionProperty<>(
          "dateTimeObjects",
          "jdbc",
          choice(Map.entry("jdbc", false), Map.entry("text", true)),
          "What getObject() returns for dates and times: objects of java.sql, or the stored text,"
              + " for tools that would write the objects back in another form.");

  public static final ConnectionProperty<Boolean> BOOLEAN_OBJECTS =
      new ConnectionProperty<>(
          "booleanObjects",
          "jdbc",
          choice(Map.entry("jdbc", false), Map.entry("number", true)),
          "What getObject() returns for booleans: a Boolean, or the stored 0 or 1, for tools that"
              + " edit them as numbers.");

  public static final ConnectionProperty<Boolean> INTEGER_OBJECTS =
      new ConnectionProperty<>(
          "integerObjects",
          "jdbc",
          choice(Map.entry("jdbc", false), Map.entry("long", true)),
          "What getObject() returns for the integers of tables: an Integer where the declared type"
              + " is small, or always a Long, for tools that cut a new value to the old one's"
              + " class.");

  public static final ConnectionProperty<Boolean> TYPE_NAMES =
      new ConnectionProperty<>(
          "typeNames",
          "short",
          choice(Map.entry("short", false), Map.entry("full", true)),
          "What getColumns() calls the type of a text: VARCHAR, or VARCHAR(200) for tools that read"
              + " the length there.");

  public static final ConnectionProperty<Boolean> OTHER_TYPES =
      new ConnectionProperty<>(
          "otherTypes",
          "jdbc",
          choice(Map.entry("jdbc", false), Map.entry("text", true)),
          "How the metadata of PostgreSQL's kind describes arrays, UUIDs, JSON, intervals and"
              + " enums: as pgjdbc does, or as text, for tools that cannot edit them otherwise.");

  public static final ConnectionProperty<Boolean> DECIMALS =
      new ConnectionProperty<>(
          "decimals",
          "exact",
          choice(Map.entry("exact", false), Map.entry("rounded", true)),
          "Whether a BigDecimal that its column cannot hold is refused with 22003, or rounded to"
              + " about 15 digits.");

  public static final ConnectionProperty<Boolean> COLUMN_NAMES =
      new ConnectionProperty<>(
          "columnNames",
          "column",
          choice(Map.entry("column", false), Map.entry("alias", true)),
          "What ResultSetMetaData.getColumnName() gives for a column with an alias: its name in the"
              + " table, or the alias, which is always its label.");

  public static final ConnectionProperty<Boolean> BATCH_COUNTS =
      new ConnectionProperty<>(
          "batchCounts",
          "applied",
          choice(Map.entry("applied", false), Map.entry("all", true)),
          "What a BatchUpdateException counts: the entries that took effect, or all, with"
              + " EXECUTE_FAILED for the others.");

  /** All properties, in the order in which they are documented. */
  public static final List<ConnectionProperty<?>> ALL =
      List.of(
          USER,
          PASSWORD,
          SSL_MODE,
          SSL_ROOT_CERT,
          CONNECT_TIMEOUT,
          LOGIN_TIMEOUT,
          SOCKET_TIMEOUT,
          TCP_KEEP_ALIVE,
          FAILOVER_TIMEOUT,
          READ_CONSISTENCY,
          MAX_STALENESS,
          REPLICA,
          REPLICA_FEED,
          REPLICA_IDLE_TIMEOUT,
          TARGET_SERVER_TYPE,
          LOAD_BALANCE_HOSTS,
          ISOLATION,
          CERTIFY_QUERIES,
          TRANSACTION_MODE,
          AUTOSAVE,
          TRANSACTION_TIMEOUT,
          TRANSACTION_IDLE_TIMEOUT,
          TRANSACTION_TURN_TIMEOUT,
          TRANSACTION_STEPS_MAX,
          TRANSACTION_SCRIPT_SIZE_MAX,
          TRANSACTION_RESULT_SIZE_MAX,
          FAILOVER_SCRIPT_SIZE_MAX,
          DEFAULT_ROW_FETCH_SIZE,
          READ_ONLY,
          APPLICATION_NAME,
          DATABASE,
          DATABASE_PRODUCT_NAME,
          SQL_MODE,
          TIME_ZONE,
          LOCAL_TIME,
          DATE_TIME_FORMAT,
          DATE_TIME_PATTERN,
          DATE_TIME_OBJECTS,
          BOOLEAN_OBJECTS,
          INTEGER_OBJECTS,
          TYPE_NAMES,
          OTHER_TYPES,
          DECIMALS,
          COLUMN_NAMES,
          REQUIRE_ROLLBACK,
          BATCH_COUNTS);

  private final String name;
  private final String defaultText;
  private final Syntax<T> syntax;
  private final String description;

  /** The parsed default; null until it is first needed. */
  private volatile T defaultValue;

  private ConnectionProperty(
      String name, String defaultText, Syntax<T> syntax, String description) {
    this.name = name;
    this.defaultText = defaultText;
    this.syntax = syntax;
    this.description = description;
  }

  /** A parser for property values, with a description of the values that it accepts. */
  private record Syntax<T>(Parser<T> parser, String allowed, List<String> choices) {}

  private interface Parser<T> {
    /** Returns the parsed value, or null if the text is invalid. */
    T parse(String text);
  }

  public String name() {
    return name;
  }

  public String defaultText() {
    return defaultText;
  }

  T defaultValue() {
    if (defaultValue == null) {
      defaultValue = parse(defaultText);
    }
    return defaultValue;
  }

  public String description() {
    return description;
  }

  /** Returns the allowed values of this property, or null if they cannot be enumerated. */
  public String[] choices() {
    return syntax.choices() == null ? null : syntax.choices().toArray(new String[0]);
  }

  /**
   * Parses a value.
   *
   * @throws IllegalArgumentException if the text is invalid. The message omits the text, which may
   *     be a password given to the wrong property
   */
  T parse(String text) {
    T value = syntax.parser().parse(text);
    if (value == null) {
      throw new IllegalArgumentException(
          "property "
              + name
              + " has a value that is not allowed; "
              + syntax.allowed()
              + " is expected");
    }
    return value;
  }

  private static String unit() {
    return " A number of seconds, or with its unit: 500ms, 10s, 2m.";
  }

  private static String sizeUnit() {
    return " A number of bytes, or with its unit: 64k, 8m.";
  }

  private static Syntax<String> text(String what) {
    return new Syntax<>(text -> text, what, null);
  }

  @SafeVarargs
  private static <T> Syntax<T> choice(Map.Entry<String, T>... choices) {
    Map<String, T> byName = new LinkedHashMap<>();
    for (Map.Entry<String, T> choice : choices) {
      byName.put(choice.getKey(), choice.getValue());
    }
    return new Syntax<>(
        text ->
            byName.entrySet().stream()
                .filter(choice -> choice.getKey().equalsIgnoreCase(text))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(null),
        "one of " + String.join(", ", byName.keySet()),
        List.copyOf(byName.keySet()));
  }

  private static Syntax<Boolean> flag() {
    return choice(Map.entry("false", false), Map.entry("true", true));
  }

  private static Syntax<Integer> integer(int min, int max) {
    return new Syntax<>(
        text -> {
          try {
            int value = Integer.parseInt(text.strip());
            return value >= min && value <= max ? value : null;
          } catch (NumberFormatException e) {
            return null;
          }
        },
        "a number from " + min + " to " + max,
        null);
  }

  private static Syntax<Integer> size(int min, int max) {
    return new Syntax<>(
        text -> {
          Matcher matcher = SIZE.matcher(text.strip());
          if (!matcher.matches()) {
            return null;
          }
          int shift =
              switch (matcher.group(2).toLowerCase(Locale.ROOT)) {
                case "k" -> 10;
                case "m" -> 20;
                default -> 0;
              };
          long bytes = Long.parseLong(matcher.group(1)) << shift;
          return bytes >= min && bytes <= max ? (Integer) (int) bytes : null;
        },
        "a size like 64k, 8m, or a number of bytes, of at most " + (max >> 20) + "m",
        null);
  }

  private static Syntax<Integer> duration(int millisMin) {
    return new Syntax<>(
        text -> {
          Integer millis = millis(text.strip().toLowerCase(Locale.ROOT));
          return millis != null && millis >= millisMin ? millis : null;
        },
        "a time like 500ms, 10s, 2m, or a number of seconds",
        null);
  }

  private static Integer millis(String text) {
    Map<String, TimeUnit> units = new LinkedHashMap<>();
    units.put("ms", TimeUnit.MILLISECONDS);
    units.put("s", TimeUnit.SECONDS);
    units.put("m", TimeUnit.MINUTES);
    String unit = units.keySet().stream().filter(text::endsWith).findFirst().orElse("");
    try {
      long number = Long.parseLong(text.substring(0, text.length() - unit.length()).strip());
      long millis = units.getOrDefault(unit, TimeUnit.SECONDS).toMillis(number);
      return number >= 0 && millis <= Integer.MAX_VALUE ? (Integer) (int) millis : null;
    } catch (NumberFormatException e) {
      return null;
    }
  }

  private static Syntax<ZoneId> zone() {
    return new Syntax<>(
        text -> {
          if (text.equalsIgnoreCase("system")) {
            return ZoneId.systemDefault();
          }
          try {
            return ZoneId.of(text);
          } catch (java.time.DateTimeException e) {
            return null;
          }
        },
        "UTC, system, or a name like Europe/Berlin",
        null);
  }

  private static Syntax<Optional<DateTimeFormatter>> pattern() {
    return new Syntax<>(
        text -> {
          try {
            return text.isEmpty()
                ? Optional.empty()
                : Optional.of(DateTimeFormatter.ofPattern(text, Locale.ROOT));
          } catch (IllegalArgumentException e) {
            return null;
          }
        },
        "a pattern like yyyy-MM-dd HH:mm:ss.SSS",
        null);
  }

  /** Returns the property with this name, or null. */
  static ConnectionProperty<?> named(String name) {
    return ALL.stream().filter(property -> property.name.equals(name)).findFirst().orElse(null);
  }

  /**
   * Returns the known property name that is most similar to {@code name}, as a suggestion after a
   * typo.
   */
  static String nearestName(String name) {
    return ALL.stream()
        .map(ConnectionProperty::name)
        .min((a, b) -> Integer.compare(distance(name, a), distance(name, b)))
        .orElseThrow();
  }

  /**
   * Returns whether an unknown property name looks like a typo of a known property. Error messages
   * quote an unknown name from the URL only in that case. Any other name might really be the rest
   * of a password that contains an unescaped ampersand.
   */
  static boolean resemblesOne(String name) {
    return distance(name, nearestName(name)) <= name.length() / 4;
  }

  /** Returns the case-insensitive Levenshtein distance. */
  private static int distance(String from, String to) {
    String a = from.toLowerCase(Locale.ROOT);
    String b = to.toLowerCase(Locale.ROOT);
    int[] row = new int[b.length() + 1];
    Arrays.setAll(row, i -> i);
    for (int i = 1; i <= a.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int replaced = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
      }
    }
    return row[b.length()];
  }
}
