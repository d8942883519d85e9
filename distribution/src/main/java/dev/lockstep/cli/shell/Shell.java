package dev.lockstep.cli.shell;

import dev.lockstep.cli.login.DatabaseUrl;
import dev.lockstep.cli.login.SessionZone;
import dev.lockstep.importer.Importer;
import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.Progress;
import dev.lockstep.jdbc.RawConnection;
import dev.lockstep.sql.runtime.error.SqlState;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * A shell session: a connection and the user's settings. Not thread-safe, except for {@link
 * #cancel}.
 *
 * <p>The driver handles failover, which the shell sees only as a slow statement.
 */
final class Shell implements AutoCloseable {
  /** The delay before telling the user that connecting is slow; longer than an election takes. */
  static final int NOTICE_SECONDS = 3;

  private static final Pattern SWITCH_OF_MODE =
      Pattern.compile("(?is)ALTER\\s+DATABASE\\s.*\\bsql_mode\\b");

  private final Properties properties;
  private final PrintWriter out;
  private final PrintWriter terminal;
  private final Commands commands = new Commands(this);
  private String url;
  private Runnable switchListener = () -> {};
  private Connection connection;
  private OutputFormat format;
  private PrintWriter warnings = new PrintWriter(Writer.nullWriter());
  private boolean timing;

  /** Whether a statement has switched the SQL mode, which ends every connection. */
  private boolean hasSwitchedMode;

  /** The running statement, for {@link #cancel}; null if there is none. */
  private volatile Statement running;

  private final Object importLock = new Object();

  /**
   * The thread running an import, or null. {@link #cancel} interrupts this thread to stop the
   * import between batches. Guarded by {@code importLock}, which is also held while interrupting.
   */
  private Thread importing;

  /**
   * Whether the user has cancelled the statement. Checked while printing rows, because printing
   * often takes longer than the query.
   */
  private volatile boolean cancelled;

  /**
   * Connects to the database.
   *
   * @param out receives results; errors are thrown instead
   * @param terminal receives progress bars; null if the shell is not interactive
   */
  Shell(
      String url, Properties properties, PrintWriter out, OutputFormat format, PrintWriter terminal)
      throws SQLException {
    this.url = url;
    this.properties = properties;
    this.out = out;
    this.format = format;
    this.terminal = terminal;
    this.connection = connect();
  }

  private Connection connect() throws SQLException {
    try (WaitNotice notice = new WaitNotice(System.err, NOTICE_SECONDS, TimeUnit.SECONDS)) {
      return DriverManager.getConnection(url, properties);
    }
  }

  PrintWriter out() {
    return out;
  }

  PrintWriter terminal() {
    return terminal;
  }

  Connection connection() {
    return connection;
  }

  private boolean isStandardMode() throws SQLException {
    return connection.unwrap(RawConnection.class).isStandardMode();
  }

  /** Returns the database's name, and the session's time zone or else the SQL mode. */
  String describeSession() throws SQLException {
    if (!isStandardMode()) {
      return database() + ", which is in SQLite's mode";
    }
    try (Statement statement = connection().createStatement();
        ResultSet zone = statement.executeQuery("SHOW TimeZone")) {
      zone.next();
      return database() + " in the time zone " + zone.getString(1);
    }
  }

  String database() {
    return DatabaseUrl.nameIn(url);
  }

  void onSwitch(Runnable listener) {
    switchListener = listener;
  }

  /** Connects to another database with the same login. After a failure, the old one stays. */
  void switchTo(String database) throws SQLException, CommandException {
    if (inTransaction()) {
      throw new CommandException("a transaction is open: COMMIT or ROLLBACK first");
    }
    replaceConnection(DatabaseUrl.withDatabase(url, database));
  }

  private void replaceConnection(String otherUrl) throws SQLException {
    Connection former = connection();
    connection = DriverManager.getConnection(otherUrl, properties);
    url = otherUrl;
    hasSwitchedMode = false;
    switchListener.run();
    former.close();
  }

  /**
   * Opens a read-only connection to any node, which works without a leader. The caller must close
   * it.
   */
  Connection connectToAny() throws SQLException {
    Properties reading = SessionZone.utc(properties);
    reading.setProperty("targetServerType", "any");
    reading.setProperty("readConsistency", "local");
    reading.setProperty("readOnly", "true");
    return DriverManager.getConnection(url, reading);
  }

  OutputFormat format() {
    return format;
  }

  void format(OutputFormat chosen) {
    format = chosen;
  }

  boolean timing() {
    return timing;
  }

  void timing(boolean chosen) {
    timing = chosen;
  }

  /** Sets where the warnings of statements go. By default they are dropped. */
  void printWarningsTo(PrintWriter writer) {
    warnings = writer;
  }

  /** Whether an explicit transaction is open. */
  boolean inTransaction() {
    try {
      return connection().unwrap(RawConnection.class).isInTransaction();
    } catch (SQLException closed) {
      return false;
    }
  }

  /** Runs a statement or backslash command and prints its result. */
  void run(ScriptReader.Item item) throws SQLException, CommandException {
    if (hasSwitchedMode && !inTransaction()) {
      replaceConnection(url);
    }
    if (item.isCommand()) {
      commands.run(item.text());
    } else {
      run(item.text());
    }
    out.flush();
  }

  private void run(String sql) throws SQLException {
    long began = System.nanoTime();
    try (Statement statement = connection().createStatement()) {
      // Send the SQL as typed, without interpreting JDBC escapes.
      statement.setEscapeProcessing(false);
      begin(statement);
      boolean hasRows = statement.execute(sql);
      hasSwitchedMode |= !isStandardMode() && SWITCH_OF_MODE.matcher(sql).lookingAt();
      printWarnings(statement);
      if (hasRows) {
        print(statement.getResultSet());
      } else if (format.isForPeople()) {
        out.println(outcome(sql, statement.getLargeUpdateCount()));
      }

    } catch (SQLSyntaxErrorException e) {
      String advice = Commands.adviceFor(sql);
      throw advice == null
          ? e
          : new SQLSyntaxErrorException(
              e.getMessage() + "; " + advice, e.getSQLState(), e.getErrorCode(), e);
    } finally {
      running = null;
    }
    if (timing && format.isForPeople()) {
      out.printf(
          Locale.ROOT,
          "%,.1f ms%n",
          (System.nanoTime() - began) / (double) TimeUnit.MILLISECONDS.toNanos(1));
    }
  }

  private void printWarnings(Statement statement) throws SQLException {
    for (SQLWarning each = statement.getWarnings(); each != null; each = each.getNextWarning()) {
      warnings.println("warning: " + ValueTexts.shown(each.getMessage()));
    }
    warnings.flush();
  }

  private void begin(Statement statement) {
    cancelled = false;
    running = statement;
  }

  /** Runs a query for a backslash command and prints its rows. */
  void query(String sql, Object... parameters) throws SQLException {
    queryOn(connection(), sql, parameters);
  }

  /** Runs a query on the given connection and prints its rows. */
  void queryOn(Connection other, String sql, Object... parameters) throws SQLException {
    try (PreparedStatement statement = other.prepareStatement(sql)) {
      begin(statement);
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      print(statement.executeQuery());
    } finally {
      running = null;
    }
  }

  /** Creates the printer for a query's rows. It is called only after the query has succeeded. */
  interface PrinterFactory {
    RowPrinter create() throws IOException;
  }

  /** Sends a query's rows to the printer and returns the row count. */
  long copy(String sql, PrinterFactory printer) throws SQLException, IOException {
    try (Statement statement = connection().createStatement()) {
      begin(statement);
      try (ResultSet rows = statement.executeQuery(sql)) {
        printWarnings(statement);
        return print(rows, printer.create());
      }
    } finally {
      running = null;
    }
  }

  /** Imports a CSV file and returns a summary for the user. */
  String importCsv(Path file, String table, Progress progress)
      throws SQLException, IOException, ImportException {
    synchronized (importLock) {
      importing = Thread.currentThread();
    }
    try {
      return Importer.importCsv(file, table, connection(), progress);
    } finally {
      synchronized (importLock) {
        importing = null;
        // Clear a late interrupt, so that it does not affect the next command.
        Thread.interrupted();
      }
    }
  }

  private void print(ResultSet rows) throws SQLException {
    try (rows) {
      long count = print(rows, format.printer(out));
      if (format.isForPeople()) {
        out.println("(" + counted(count, "row") + ")");
      }
    }
  }

  /** Sends a result set to the printer and returns the row count. */
  private long print(ResultSet rows, RowPrinter printer) throws SQLException {
    ResultSetMetaData columns = rows.getMetaData();
    int width = columns.getColumnCount();
    List<String> names = new ArrayList<>(width);
    int[] types = new int[width];
    for (int i = 0; i < width; i++) {
      names.add(columns.getColumnLabel(i + 1));
      types[i] = columns.getColumnType(i + 1);
    }
    CellReader cells = CellReader.of(isStandardMode(), printer);
    printer.columns(names);
    long count = 0;
    while (rows.next()) {
      if (cancelled) {
        throw new SQLException(
            "printing was cancelled after " + counted(count, "row"),
            SqlState.QUERY_CANCELED.code());
      }
      List<Object> values = new ArrayList<>(width);
      for (int i = 0; i < width; i++) {
        values.add(cells.read(rows, i + 1, types[i]));
      }
      printer.row(values);
      count++;
    }
    printer.end();
    return count;
  }

  private static String outcome(String sql, long count) {
    return switch (firstWord(sql)) {
      case "INSERT", "REPLACE", "UPDATE", "DELETE", "WITH", "MERGE" ->
          counted(count, "row") + " changed";
      default -> "done";
    };
  }

  static String counted(long count, String what) {
    return String.format(Locale.ROOT, "%,d %s%s", count, what, count == 1 ? "" : "s");
  }

  private static String firstWord(String sql) {
    return sql.split("\\W", 2)[0].toUpperCase(Locale.ROOT);
  }

  /** Cancels the running statement or import, if any. May be called from any thread. */
  void cancel() {
    synchronized (importLock) {
      if (importing != null) {
        importing.interrupt();
      }
    }
    Statement present = running;
    if (present != null) {
      cancelled = true;
      try {
        present.cancel();
      } catch (SQLException e) {
        // The statement keeps running, and the user can cancel again.
      }
    }
  }

  /**
   * Reconnects if the connection was lost.
   *
   * @return whether a new connection was opened
   */
  boolean reconnect() throws SQLException {
    if (!connection().isClosed()) {
      return false;
    }
    connection = connect();
    return true;
  }

  @Override
  public void close() throws SQLException {
    connection().close();
  }
}
