package dev.lockstep.importer.script;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import dev.lockstep.importer.core.StatementSource;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Describes what importing an SQL file would do, such as which existing tables it would use. The
 * plan is built by scanning the file before anything is executed. The scan fails if the file is
 * truncated, or if it creates an object that already exists.
 */
final class DumpPlan {
  /** How much of a statement is examined, since an INSERT can be very long. */
  private static final int HEAD_CHARS = 500;

  private static final Set<String> LITERAL_SYNTAX =
      Set.of("(", ")", ",", "|", "null", "true", "false", "replace", "char", "unistr");

  /**
   * Maps the name of each table, index, view and trigger in the target database to the table that
   * it belongs to. An entry is removed when the scanned file drops the object.
   */
  private final Map<String, String> present = new HashMap<>();

  private final Set<String> changed = new LinkedHashSet<>();
  private boolean makesTables;
  private boolean needsCluster;

  /** Whether a table created by the file has a foreign key action, such as ON DELETE CASCADE. */
  private boolean hasActions;

  /** Whether the file updates, replaces or deletes rows. */
  private boolean changesRows;

  private boolean readsRows;
  private boolean hasTriggers;
  private boolean computesValues;

  /**
   * Whether to look for computed values in INSERT statements, such as {@code 1 / 2}, whose result
   * may depend on the SQL mode. This is unnecessary for a PostgreSQL or MySQL dump, whose
   * expressions have already been translated for SQLite.
   */
  private boolean examinesValues;

  /** Whether the file contains its own {@code PRAGMA foreign_keys}. */
  private boolean choosesForeignKeys;

  /** The file position of the open transaction's BEGIN, or null if no transaction is open. */
  private SourcePosition begin;

  /**
   * The file position of the ROLLBACK that ended the last transaction, or null if that transaction
   * was not rolled back.
   */
  private SourcePosition rollback;

  /**
   * The file position of a direct write to {@code sqlite_schema}, which dumps use to create virtual
   * tables; null if there is no such write.
   */
  private SourcePosition schemaChange;

  private DumpPlan() {}

  /**
   * Scans a whole SQL file without executing it.
   *
   * @param fromLine statements before this line are ignored
   * @param present maps the lower-case name of each existing table, index, view and trigger to its
   *     table
   */
  static DumpPlan of(DumpFile file, long fromLine, Map<String, String> present)
      throws IOException, ImportException {
    DumpPlan plan = new DumpPlan();
    plan.examinesValues = file.foreign() == null;
    present.forEach((name, table) -> plan.present.put(name, SqlNames.lower(table)));
    plan.present.keySet().removeIf(name -> name.startsWith("sqlite_"));
    try (StatementSource dump = file.open()) {
      for (String sql = dump.next(); sql != null; sql = dump.next()) {
        if (dump.place().line() >= fromLine) {
          plan.see(sql, dump.place());
        }
      }
      if (plan.begin != null) {
        throw new ImportException(
            plan.begin
                + ": the transaction that begins here has no end; is the file cut off?"
                + dump.hint());
      }
    }
    if (plan.rollback != null) {
      throw new ImportException(
          plan.rollback
              + ": the file rolls back its own statements, as an incomplete dump of sqlite3 does");
    }
    if (plan.needsCluster && plan.schemaChange != null) {
      throw new ImportException(
          plan.schemaChange
              + ": a virtual table can only be imported with new tables, and the file also changes"
              + " what the database has; nothing was imported");
    }
    return plan;
  }

  /** Whether the file only creates new tables and fills them. */
  boolean isNew() {
    return makesTables && !needsCluster;
  }

  /** Whether this table exists in the target database and is not dropped by the file. */
  boolean isPresent(String table) {
    return present.containsKey(SqlNames.lower(table));
  }

  /**
   * Whether to enable foreign keys when the file runs in a local SQLite database. Enabling them
   * makes actions such as ON DELETE CASCADE fire as they would in the cluster. Returns false if the
   * file has its own {@code PRAGMA foreign_keys}.
   */
  boolean needsForeignKeys() {
    return hasActions && changesRows && !choosesForeignKeys;
  }

  /**
   * Whether the file does more than insert literal values: it uses UPDATE, DELETE, a query, a
   * trigger or an expression.
   */
  boolean computesRows() {
    return changesRows || readsRows || computesValues;
  }

  /** The existing tables that the file uses, in lower case. */
  Set<String> changed() {
    return changed;
  }

  private void see(String sql, SourcePosition place) throws ImportException {
    StatementScanner words =
        new StatementScanner(sql.substring(0, Math.min(HEAD_CHARS, sql.length())));
    String keyword = words.keyword();
    if (keyword.equals("USE")
        || (keyword.equals("CREATE") || keyword.equals("DROP"))
            && (words.skip("DATABASE") || words.skip("SCHEMA"))) {
      throw new ImportException("SQLite has no such statement" + StatementImport.DIALECT_ADVICE)
          .at(place);
    }
    switch (keyword) {
      case "CREATE" -> {
        create(new StatementScanner(sql), place);
        StatementScanner whole = new StatementScanner(sql);
        hasActions |= whole.skipTo("REFERENCES") && whole.skipTo("CASCADE", "SET");
      }
      case "DROP" -> {
        words.take();
        words.skip("IF", "EXISTS");
        String name = SqlNames.lower(words.name());
        use(name);
        // Dropping a table also drops its indexes and triggers.
        present.remove(name);
        present.values().removeIf(name::equals);
      }
      case "INSERT", "REPLACE", "UPDATE", "DELETE" -> {
        change(keyword, words, place);
        computesValues = computesValues || hasTriggers || examinesValues && hasExpressions(sql);
      }
      case "WITH" -> {
        readsRows = true;
        while (words.skipTo("FROM", "JOIN", "INTO", "UPDATE")) {
          use(words.name());
        }
      }
      case "ALTER" -> {
        needsCluster |= !words.skip("TABLE");
        String name = SqlNames.lower(words.name());
        use(name);
        if (words.skip("RENAME", "TO") && present.remove(name) != null) {
          String renamed = SqlNames.lower(words.name());
          present.replaceAll((each, table) -> table.equals(name) ? renamed : table);
          present.put(renamed, renamed);
        }
      }
      case "BEGIN" -> begin = place;
      case "COMMIT", "END" -> {
        begin = null;
        rollback = null;
      }
      case "ROLLBACK", "ABORT" -> {
        if (!words.skip("TO") && !words.skip("TRANSACTION", "TO")) {
          begin = null;
          rollback = place;
        }
      }
      case "PRAGMA" -> choosesForeignKeys |= words.skip("foreign_keys");
      case "SELECT", "VALUES", "ANALYZE", "REINDEX", "SAVEPOINT", "RELEASE" -> {}
      default -> needsCluster = true;
    }
  }

  /**
   * Whether a statement inserts computed values, such as {@code 1 / 2}. Negative numbers do not
   * count as computed. Neither do the function calls that dumps use to escape strings.
   */
  private static boolean hasExpressions(String sql) {
    List<SqlToken> tokens = SqlTokens.of(sql);
    boolean isInValues = false;
    for (int i = 1; i < tokens.size(); i++) {
      SqlToken token = tokens.get(i);
      SqlToken before = tokens.get(i - 1);
      isInValues |= before.isWord(sql, "VALUES") || before.isWord(sql, "SELECT");
      if (isInValues
          && (token.type() == SqlToken.Type.WORD || token.type() == SqlToken.Type.SYMBOL)) {
        boolean isSign =
            token.isSymbol(sql, '-') && (before.isSymbol(sql, ',') || before.isSymbol(sql, '('));
        if (!isSign && !LITERAL_SYNTAX.contains(SqlNames.lower(token.unquoted(sql)))) {
          return true;
        }
      }
    }
    return false;
  }

  private void change(String keyword, StatementScanner words, SourcePosition place) {
    boolean replaces = words.skip("OR") && words.keyword().equals("REPLACE");
    words.skip("INTO");
    words.skip("FROM");
    String name = SqlNames.lower(words.name());
    if (name.equals("sqlite_schema") || name.equals("sqlite_master")) {
      schemaChange = place;
    }
    changesRows |= (replaces || !keyword.equals("INSERT")) && !name.startsWith("sqlite_");
    use(name);
    useRead(words);
  }

  private void create(StatementScanner words, SourcePosition place) throws ImportException {
    words.take();
    if (words.skip("TEMP") || words.skip("TEMPORARY")) {
      return;
    }
    words.skip("UNIQUE");
    words.skip("VIRTUAL");
    String type = words.keyword();
    boolean isOptional = words.skip("IF", "NOT", "EXISTS");
    String name = SqlNames.lower(words.name());
    boolean isThere = present.containsKey(name);
    if (isThere && !isOptional) {
      throw new ImportException(place + ": " + ImportException.exists(SqlNames.lower(type), name));
    }
    needsCluster |= isThere;
    switch (type) {
      case "TABLE" -> {
        makesTables = true;
        useRead(words);
      }
      case "INDEX", "TRIGGER" -> {
        hasTriggers |= type.equals("TRIGGER");
        words.skipTo("ON");
        use(words.name());
      }
      case "VIEW" -> {}
      // Other objects, such as users, can only be created in the cluster, not in a local SQLite
      // database.
      default -> needsCluster = true;
    }
  }

  /**
   * Records the tables that the statement reads, found by looking at the name after each FROM and
   * JOIN.
   */
  private void useRead(StatementScanner words) {
    while (words.skipTo("FROM", "JOIN")) {
      String table = words.name();
      readsRows |= !SqlNames.lower(table).startsWith("sqlite_");
      use(table);
    }
  }

  private void use(String given) {
    String name = SqlNames.lower(given);
    if (present.containsKey(name)) {
      needsCluster = true;
      changed.add(name);
    }
  }
}
