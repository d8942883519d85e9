package dev.lockstep.importer;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.ImportRequest;
import dev.lockstep.importer.api.Progress;
import dev.lockstep.importer.api.ScriptOptions;
import dev.lockstep.importer.api.WrongOptionsException;
import dev.lockstep.importer.core.Import;
import dev.lockstep.importer.csv.RowImport;
import dev.lockstep.importer.dumpformat.DumpFrame;
import dev.lockstep.importer.own.OwnDumpImport;
import dev.lockstep.importer.script.StatementImport;
import dev.lockstep.importer.sqlite.TableImport;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Properties;

/**
 * Imports a SQLite file, an SQL script or a CSV file into a running cluster. Interrupting the
 * thread ends the import between two batches. Not thread-safe.
 */
public final class Importer implements AutoCloseable {
  private static final String SQLITE_HEAD = "SQLite format 3\0";

  private final Import source;

  private final Connection connection;

  private Importer(Import source, Connection connection) {
    this.source = source;

    this.connection = connection;
  }

  /**
   * Chooses the kind of import from the file, and connects to the database.
   *
   * @param login the properties for the connection
   */
  public static Importer open(ImportRequest request, String url, Properties login)
      throws IOException, SQLException, WrongOptionsException {
    Properties properties = new Properties();
    properties.putAll(login);
    // The import goes on after some errors, whatever the URL of an application says.
    properties.setProperty("autosave", "always");
    properties.setProperty("isolation", "serializable");
    // The rows must not depend on this machine's time zone.
    properties.setProperty("options", "-c TimeZone=UTC");
    if (request.csv().rawValues()) {
      // Without this property, the driver rejects numbers that SQLite would round.
      properties.setProperty("decimals", "rounded");
    }
    Import source = choose(request);
    return new Importer(source, DriverManager.getConnection(url, properties));
  }

  /**
   * Runs the import, and returns the report for the user.
   *
   * @throws ImportException if the import stopped early
   */
  public String run(Progress progress) throws IOException, SQLException, ImportException {
    return source.run(connection, progress);
  }

  /**
   * Imports a CSV file with the default options, and returns the report for the user.
   *
   * @param connection stays open. If it is in a transaction, the rows become part of that
   */
  public static String importCsv(Path file, String table, Connection connection, Progress progress)
      throws IOException, SQLException, ImportException {
    return new RowImport(file, table).run(connection, progress);
  }

  public static boolean isSqliteFile(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(SQLITE_HEAD.length()), StandardCharsets.ISO_8859_1)
          .equals(SQLITE_HEAD);
    }
  }

  private static Import choose(ImportRequest request) throws IOException, WrongOptionsException {
    Path file = request.file();
    String table = request.table();
    ScriptOptions script = request.script();
    if (DumpFrame.isDump(file)) {
      if (script.needsTranslation() || table != null || script.fromLine() > 1) {
        throw new WrongOptionsException(
            file + " is a script of 'lockstep dump', which is imported as a whole and as it is");
      }
      return new OwnDumpImport(file, request.options());
    }
    String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
    boolean isCsv = table != null || name.endsWith(".csv") || name.endsWith(".tsv");
    boolean isDatabase = isSqliteFile(file);
    if (script.needsTranslation() && (isCsv || isDatabase)) {
      throw new WrongOptionsException("--dialect and --large-objects are for SQL files only");
    }
    if (isDatabase) {
      if (table != null) {
        throw new WrongOptionsException(
            "--table is for CSV files, and "
                + file
                + " is a SQLite file: all its tables would be imported");
      }
      return new TableImport(file, request.options(), request.settings());
    }
    if (isCsv) {
      RowImport.check(request.csv());
      return new RowImport(
          file,
          request.options(),
          request.csv(),
          table == null ? name.substring(0, name.length() - 4) : table);
    }
    return new StatementImport(file, request.options(), script);
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
