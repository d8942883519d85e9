package dev.lockstep.sql.runtime;

/**
 * The first data format of each feature. A leader uses a feature, and replicas behave as described,
 * only once the cluster has agreed on that format. A released number never changes.
 *
 * <p>The functions of a {@code FunctionFamily} have their first formats in {@code
 * functions-by-format.txt}, among the tests' resources.
 */
public final class FirstFormat {
  /** The newest format that this version knows. */
  public static final int NEWEST = 7;

  // ---- format 2

  /** A statement can carry a zone for SQLite's {@code localtime}. Before, that is UTC. */
  public static final int LOCAL_TIME = 2;

  /** A session may hold only so many named locks. */
  public static final int NAMED_LOCK_LIMIT = 2;

  /** Replicas know {@code nextval()}. */
  public static final int NEXTVAL = 2;

  /** A command may execute only so many of SQLite's operations. */
  public static final int OPERATION_BUDGETS = 2;

  /** Random numbers are drawn from a secret key. */
  public static final int RANDOM_KEY = 2;

  /** All candidates wait before they count their votes, so a leader may have a read lease. */
  public static final int READ_LEASE = 2;

  /** The rebuild of a table fails if it has changed rows of other tables. */
  public static final int REBUILD_GUARD = 2;

  /** A transaction's step can have a result of any size. */
  public static final int RESULTS_OF_ANY_SIZE = 2;

  /** An operator can set the replicas' clock back. */
  public static final int SET_CLOCK = 2;

  // ---- format 3

  /**
   * Every write gets a savepoint. SQLite alone keeps a part of some failed statements without
   * counting it, for example after a type error in a STRICT table.
   */
  public static final int ATOMIC_WRITES = 3;

  /** A database has settings. */
  public static final int DATABASE_SETTINGS = 3;

  /** Change feeds. */
  public static final int FEEDS = 3;

  /**
   * A command with DDL begins on a freshly loaded schema. Views and virtual tables are loaded at
   * their first use, and only those not loaded yet see the command's DDL.
   */
  public static final int FRESH_SCHEMA = 3;

  /** A write fails if it gives {@code 'now'} to a date function in an index. */
  public static final int INDEXED_DATES = 3;

  /** A repeated column name gets its position, where SQLite gives it a random number. */
  public static final int NUMBERED_COLUMNS = 3;

  /** Replicas may keep the plans of cached statements. */
  public static final int PLAN_REUSE = 3;

  /** A statement fails if it calls {@code sqlite_version()} or a similar function. */
  public static final int SQLITE_VERSION_REFUSED = 3;

  /** The standard SQL mode. */
  public static final int STANDARD_MODE = 3;

  /** Replicas can store a column whose type has any stored name of a custom type. */
  public static final int STORED_TYPE_NAMES = 3;

  /** Replicas run every command to its end, without counting operations. */
  public static final int UNCOUNTED_OPERATIONS = 3;

  /**
   * Replicas know the first functions of the standard mode, and a function's error has a SQLSTATE.
   */
  public static final int VALUE_FUNCTIONS = 3;

  // ---- format 4

  /** Replicas know the functions that read and set the numbers which a transaction has drawn. */
  public static final int CURRVAL = 4;

  /** DROP TABLE is checked for changes to other tables. */
  public static final int DROP_GUARD = 4;

  /** Feeds mark copied rows, follow rebuilds and exclude tables. */
  public static final int FEED_MIGRATIONS = 4;

  /** Replicas know the function that tells whether foreign keys are on. */
  public static final int FOREIGN_KEYS_FUNCTION = 4;

  /** A cluster can have several databases. */
  public static final int FURTHER_DATABASES = 4;

  /**
   * The definitions that {@link dev.lockstep.sql.runtime.function.FormatGate} marks by default,
   * such as those of types.
   */
  public static final int MARKED_DEFINITIONS = 4;

  /** An entry can be marked for confirmation by a majority. */
  public static final int MARKS = 4;

  /** An entry can hold the program of a routine. */
  public static final int PROGRAMS = 4;

  /** The transaction ids in feeds have 53 bits instead of 64. */
  public static final int SHORT_TRANSACTION_IDS = 4;

  /** Replicas compare no virtual columns, and pass over a table that cannot be read. */
  public static final int STORED_COLUMNS_COMPARED = 4;

  /** A write that no member can apply is voided. */
  public static final int VOIDED_WRITES = 4;

  /** A database keeps the users' texts of its definitions. */
  public static final int WRITTEN_TEXTS = 4;

  // ---- format 5

  /** A statement can carry a digest of what the catalog's views show. */
  public static final int CATALOG_DIGEST = 5;

  /** The log and the state record their history. */
  public static final int HISTORIES = 5;

  /** The type INTERVAL. */
  public static final int INTERVALS = 5;

  /** A transaction can have more than 10,000 steps. */
  public static final int MANY_STEPS = 5;

  /** A running database can be restored. */
  public static final int RESTORE_IN_PLACE = 5;

  /** A violated RESTRICT has the SQLSTATE of a foreign key, which decides the handler that runs. */
  public static final int RESTRICTED_KEYS = 5;

  /** Entries carry the settings of a session, and replicas know the function that reads them. */
  public static final int SESSION_SETTINGS = 5;

  /** Replicas know the functions that read the session's time zone. */
  public static final int SESSION_ZONES = 5;

  // ---- format 6

  /** A commit that carries the answer to an autocommit request, which the leader ran as steps. */
  public static final int ANSWERED_COMMITS = 6;

  /** Replicas know {@code pg_size_pretty}. */
  public static final int BYTE_SIZES = 6;

  /** ICU's collations, and {@code unaccent}. */
  public static final int COLLATIONS = 6;

  /** Replicas know the functions that give both forms of a float. */
  public static final int FLOAT_FORMS = 6;

  /** Columns and functions for decimals of more than 15 digits. */
  public static final int LONG_DECIMALS = 6;

  /** The clock of a write or a commit can have microseconds. */
  public static final int MICROSECONDS = 6;

  /** Replicas know {@code lockstep_hold} and {@code lockstep_held}. */
  public static final int HELD_VALUES = 6;

  /** Replicas know the functions that make time-based UUIDs. */
  public static final int TIME_UUIDS = 6;

  /** A sequence can have limits. */
  public static final int SEQUENCE_LIMITS = 6;

  /** Replicas grant default privileges. From {@link #OWNERS} on, that is part of ownership. */
  public static final int DEFAULT_PRIVILEGES = 6;

  /** Indexes can be built in steps. */
  public static final int INDEX_BUILDS = 6;

  /** Replicas keep the postings of inverted indexes, and know {@code similarity}. */
  public static final int INVERTED_INDEXES = 6;

  /** The types INET and CIDR. */
  public static final int NETWORK_TYPES = 6;

  /** Replicas know {@code lockstep_roles}, and check the guard of a {@code RoleList}. */
  public static final int ROLES = 6;

  /** A database can have several schemas. */
  public static final int SCHEMAS = 6;

  /** The types of ranges, and exclusion constraints. */
  public static final int RANGES = 6;

  /** Replicas know {@code lockstep_key} and {@code lockstep_statement_key}. */
  public static final int SERIAL_KEYS = 6;

  /** A stored routine can have DDL, cursors, and queries that are an EXECUTE. */
  public static final int STEPWISE_ROUTINES = 6;

  /** In the standard mode, replicas keep the {@code ObjectTable}. */
  public static final int STORED_CATALOG = 6;

  /** Statement, constraint and INSTEAD OF triggers, and EXECUTE in a trigger function. */
  public static final int TRIGGER_KINDS = 6;

  /** The digest that guards a write's triggers may cover all definitions. */
  public static final int WHOLE_TRIGGER_DIGEST = 6;

  /** Replicas can show an array of instants in the session's time zone. */
  public static final int ZONED_ARRAYS = 6;

  /** A CHECK can compute in the time zone of the session that created it. */
  public static final int ZONED_CHECKS = 6;

  // ---- format 7

  /** A write names the locks on which it relies, and advisory locks can be shared. */
  public static final int HELD_LOCKS = 7;

  /** The leader notes which open transactions have locked rows. */
  public static final int LOCK_HOLDERS = 7;

  /**
   * The settings {@code default_transaction_isolation} and {@code timestamps}, and the values that
   * replicas give them.
   */
  public static final int UPGRADE_GUARDS = 7;

  /** A commit can list the rows that its transaction has written. */
  public static final int LISTED_ROWS = 7;

  /** Objects have owners, and replicas keep rights with their objects. */
  public static final int OWNERS = 7;

  /** A routine's search path can name that of its caller, and the schema of a trigger's table. */
  public static final int RELATIVE_PATHS = 7;

  private FirstFormat() {}
}
