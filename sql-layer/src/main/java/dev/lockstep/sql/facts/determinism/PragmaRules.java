package dev.lockstep.sql.facts.determinism;

import dev.lockstep.sql.facts.bytecode.VirtualTables;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.util.Map;
import java.util.Set;

/**
 * Classifies PRAGMAs by their text, without compiling them, because many take effect when compiled.
 */
public final class PragmaRules {
  /** Read-only PRAGMAs that may take a table or index name as an argument. */
  private static final Set<String> WITH_NAME =
      Set.of(
          "table_info",
          "table_xinfo",
          "table_list",
          "index_list",
          "index_info",
          "index_xinfo",
          "foreign_key_list",
          "foreign_key_check",
          "integrity_check",
          "quick_check");

  private static final Set<String> READABLE =
      Set.of(
          "application_id",
          "auto_vacuum",
          "automatic_index",
          "busy_timeout",
          "cache_size",
          "collation_list",
          "compile_options",
          "data_version",
          "database_list",
          "defer_foreign_keys",
          "encoding",
          "foreign_keys",
          "freelist_count",
          "function_list",
          "ignore_check_constraints",
          "journal_mode",
          "legacy_alter_table",
          "locking_mode",
          "max_page_count",
          "module_list",
          "page_count",
          "page_size",
          "pragma_list",
          "read_uncommitted",
          "recursive_triggers",
          "reverse_unordered_selects",
          "schema_version",
          "secure_delete",
          "synchronous",
          "temp_store",
          "trusted_schema",
          "user_version",
          "wal_autocheckpoint",
          "writable_schema");

  /**
   * The PRAGMAs that clients may set. Setting one is replicated like a write. The value of {@code
   * defer_foreign_keys} lasts only until the transaction ends.
   */
  private static final Set<String> WRITABLE =
      Set.of("user_version", "application_id", "defer_foreign_keys");

  private static final Set<String> TRUE = Set.of("1", "on", "yes", "true");
  private static final Set<String> FALSE = Set.of("0", "off", "no", "false");

  /**
   * Maps each PRAGMA that is fixed on all nodes to the spellings of its value. A client may set the
   * PRAGMA to that value, which does nothing.
   */
  private static final Map<String, Set<String>> AS_IT_IS =
      Map.of(
          "foreign_keys",
          TRUE,
          "recursive_triggers",
          FALSE,
          "journal_mode",
          Set.of("wal"),
          "encoding",
          Set.of("utf-8", "utf8"));

  /** Replaces PRAGMA database_list, to hide the node's file path. */
  private static final String DATABASE_LIST = "SELECT 0 AS seq, 'main' AS name, '' AS file";

  /**
   * The result of classifying a permitted PRAGMA, which tells the caller how to execute it.
   *
   * @param kind PRAGMA_READ or PRAGMA_WRITE
   * @param sql the statement to execute
   * @param compilable whether compiling the statement is free of side effects
   * @param ofTheContent whether all nodes with the same data return the same result
   */
  public record Decision(
      StatementKind kind, String sql, boolean compilable, boolean ofTheContent) {}

  private final StatementShape shape;
  private final String name;
  private final int afterName;

  private PragmaRules(StatementShape shape) {
    this.shape = shape;
    boolean qualified = shape.isSymbol(2, '.');
    this.name = SqlNames.lower(shape.text(qualified ? 3 : 1));
    this.afterName = qualified ? 4 : 2;
  }

  public static Decision decide(StatementShape shape) throws StatementException {
    PragmaRules rules = new PragmaRules(shape);
    if (shape.isSymbol(2, '.') && !SqlNames.same(shape.text(1), "main")) {
      throw Refusal.unsupported("the only schema is main, not " + shape.text(1));
    }
    return rules.decide();
  }

  /** Whether the statement is a PRAGMA whose result depends only on the replicated data. */
  public static boolean isOfTheContent(StatementShape shape) {
    return shape.word(0).equals("PRAGMA")
        && VirtualTables.PRAGMAS_OF_THE_CONTENT.contains(new PragmaRules(shape).name);
  }

  public static boolean isTableList(StatementShape pragma) {
    return new PragmaRules(pragma).name.equals("table_list");
  }

  private Decision decide() throws StatementException {
    if (name.isEmpty()) {
      throw Refusal.of(Refusal.SYNTAX, "PRAGMA without a name");
    }
    if (WITH_NAME.contains(name)) {
      return read(shape.sql());
    }
    if (afterName >= shape.tokens().size()) {
      return read();
    }
    String value = value();
    if (WRITABLE.contains(name)) {
      return new Decision(StatementKind.PRAGMA_WRITE, shape.sql(), false, true);
    }
    if (AS_IT_IS.getOrDefault(name, Set.of()).contains(value)) {
      return read("PRAGMA " + name);
    }
    throw refuseToSet(value);
  }

  private Decision read(String sql) {
    return new Decision(
        StatementKind.PRAGMA_READ, sql, true, VirtualTables.PRAGMAS_OF_THE_CONTENT.contains(name));
  }

  private Decision read() throws StatementException {
    if (name.equals("database_list")) {
      return read(DATABASE_LIST);
    }
    if (READABLE.contains(name)) {
      return read(shape.sql());
    }
    if (name.equals("optimize")) {
      throw Refusal.unsupported("PRAGMA optimize is not supported; use ANALYZE");
    }
    throw Refusal.unsupported(
        "PRAGMA " + name + " is not supported, because it affects a single node only");
  }

  /**
   * Returns the value in {@code PRAGMA name = value} or {@code PRAGMA name(value)}. A leading plus
   * or minus sign is dropped, because no rule depends on it.
   */
  private String value() {
    int at = afterName + 1;
    if (shape.isSymbol(at, '-') || shape.isSymbol(at, '+')) {
      at++;
    }
    return SqlNames.lower(shape.text(at));
  }

  private StatementException refuseToSet(String value) {
    if (name.equals("foreign_keys")) {
      return Refusal.unsupported(
          "foreign keys can be switched off between transactions only: send PRAGMA foreign_keys ="
              + " OFF by itself, or at the beginning of a text or a transaction");
    }
    return Refusal.unsupported(
        "PRAGMA "
            + name
            + " = "
            + value
            + " is not supported: all nodes and clients have the same settings");
  }
}
