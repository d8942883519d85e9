package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import java.util.List;

/**
 * Functions that are refused, either in all statements or only in writes. A test checks that {@code
 * docs/internals/DETERMINISM.md} lists each one.
 */
public enum RefusedFunction {
  LOAD_EXTENSION("load_extension", Scope.OUTSIDE, Replies.OUTSIDE, 1, 2),
  FTS3_TOKENIZER("fts3_tokenizer", Scope.OUTSIDE, Replies.OUTSIDE, 1, 2),
  SQLITE_LOG("sqlite_log", Scope.OUTSIDE, Replies.OUTSIDE, 2),
  OPTIMIZE(
      "optimize",
      Scope.OVERLOADED_EVERYWHERE,
      " would write inside a query; use INSERT INTO t(t) VALUES ('optimize')",
      1),
  REPLICATE("replicate", Scope.UNSAFE, Replies.UNSAFE + "replace(hex(zeroblob(n)), '00', x)", 2),
  PADL("padl", Scope.UNSAFE, Replies.UNSAFE + "printf('%*s', n, x)", 2),
  PADR("padr", Scope.UNSAFE, Replies.UNSAFE + "printf('%-*s', n, x)", 2),
  PADC("padc", Scope.UNSAFE, Replies.UNSAFE + "printf()", 2),
  LEFTSTR("leftstr", Scope.UNSAFE, Replies.UNSAFE + "substr(x, 1, n)", 2),
  RIGHTSTR("rightstr", Scope.UNSAFE, Replies.UNSAFE + "substr(x, -n)", 2),
  COT("cot", Scope.OF_THE_NODE, Replies.LIBRARY + "1.0 / tan(x)", 1),
  COTH("coth", Scope.OF_THE_NODE, Replies.LIBRARY + "1.0 / tanh(x)", 1),
  ATN2("atn2", Scope.OF_THE_NODE, Replies.LIBRARY + "atan2(y, x)", 2),
  PROPER("proper", Scope.OF_THE_NODE, Replies.LOCALE, 1),
  DIFFERENCE("difference", Scope.OF_THE_NODE, Replies.LOCALE, 2),
  COMPILEOPTION_GET("sqlite_compileoption_get", Scope.OF_THE_NODE, Replies.BUILD, 1),
  COMPILEOPTION_USED("sqlite_compileoption_used", Scope.OF_THE_NODE, Replies.BUILD, 1),
  VERSION("sqlite_version", Scope.OF_THE_VERSION, Replies.VERSION, 0),
  SOURCE_ID("sqlite_source_id", Scope.OF_THE_VERSION, Replies.VERSION, 0),
  FTS5_SOURCE_ID("fts5_source_id", Scope.OF_THE_VERSION, Replies.VERSION, 0),
  BM25("bm25", Scope.OVERLOADED_IN_WRITES, Replies.RANK, -1);

  /** Says why an SQL function is forbidden, and whether in all statements or only in writes. */
  public enum Scope {
    /**
     * Always refused, because the function has effects outside the database. SQLite itself forbids
     * it in views, triggers and other schema objects.
     */
    OUTSIDE,
    /**
     * No statement may call the function. Registering a failing function of the same name does not
     * block the call, because a virtual table overrides it with its own implementation.
     */
    OVERLOADED_EVERYWHERE,
    /** Always refused: some arguments crash the process or cause a node fault. */
    UNSAFE,
    /**
     * Only queries may call the function. Its result may differ between nodes, so using it in a
     * write could make replicas diverge.
     */
    OF_THE_NODE,
    /**
     * The function is implemented by a virtual table. Writes may not call it, because its result
     * may differ between nodes.
     */
    OVERLOADED_IN_WRITES,
    /**
     * Writes may not call the function, because it returns SQLite's version, which may differ
     * between nodes. Log entries in a format that predates this rule are exempt.
     */
    OF_THE_VERSION;

    public boolean everywhere() {
      return this == OUTSIDE || this == OVERLOADED_EVERYWHERE || this == UNSAFE;
    }
  }

  private static final class Replies {
    static final String OUTSIDE = " reaches outside the database and differs from node to node";
    static final String UNSAFE = " crashes the process or exhausts its memory; use ";
    static final String LIBRARY = " may differ in its last digit from node to node; use ";
    static final String LOCALE =
        " depends on the locale of a node's process; read it first, then write the value";
    static final String BUILD =
        " tells how a node's library was built; read it first, then write the value";
    static final String VERSION =
        " differs between nodes during an upgrade; read it first, then write the value";
    static final String RANK =
        " may differ in its last digit from node to node; read it first, then write the value";
  }

  private final String sqlName;
  private final Scope scope;
  private final String reply;
  private final List<Integer> argumentCounts;

  RefusedFunction(String sqlName, Scope scope, String reply, Integer... argumentCounts) {
    this.sqlName = sqlName;
    this.scope = scope;
    this.reply = reply;
    this.argumentCounts = List.of(argumentCounts);
  }

  public String sqlName() {
    return sqlName;
  }

  public Scope scope() {
    return scope;
  }

  /** Returns the argument counts of the function's overloads; -1 means variadic. */
  List<Integer> argumentCounts() {
    return argumentCounts;
  }

  String message() {
    return sqlName + "()" + reply;
  }

  public StatementException refusal() {
    return scope == Scope.OUTSIDE ? Refusal.notAllowed(message()) : Refusal.unsupported(message());
  }
}
