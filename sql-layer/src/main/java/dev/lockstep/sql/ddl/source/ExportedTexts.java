package dev.lockstep.sql.ddl.source;

import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.stored.WrittenTexts;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.SqliteGrouping;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.Words;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Carries the written texts through a plain SQLite file, which has no internal tables. They are a
 * JSON object in the view that marks the SQL mode, so earlier versions drop them with that view.
 * The keys are checksums of the stored forms.
 */
public final class ExportedTexts {
  private static final String COLUMN = "written_texts";

  /** Keeps the view within the length of one statement. */
  static final int BYTES_MAX = 900_000;

  private ExportedTexts() {}

  /**
   * Returns a comma and the marker view's column with the texts, or nothing if there are none.
   *
   * @param otherColumns what else the view must have room for
   */
  public static String column(Connection database, String otherColumns) throws SQLException {
    List<String> members = new ArrayList<>();
    long bytes = bytesOf(otherColumns);
    try (PreparedStatement quote = database.prepareStatement("SELECT json_quote(?)")) {
      for (SchemaObject object : new SchemaReader().read(database).objects()) {
        String text = object.writtenText();
        if (text == null || object.hasOwnText()) {
          continue;
        }
        quote.setString(1, text);
        try (ResultSet row = quote.executeQuery()) {
          row.next();
          for (String form : formsOf(object.stored())) {
            String member = "\"" + checksum(form) + "\":" + row.getString(1);
            bytes += bytesOf(member);
            if (bytes <= BYTES_MAX) {
              members.add(member);
            }
          }
        }
      }
    }
    return members.isEmpty()
        ? ""
        : ", " + Words.string("{" + String.join(",", members) + "}") + " AS " + COLUMN;
  }

  /** A restore looks a text up by the original form, and an import by the exported one. */
  private static List<String> formsOf(StoredDefinition object) {
    String exported = object.type().equals("index") ? asExported(object.sql()) : object.sql();
    return Stream.of(object.sql(), exported).distinct().toList();
  }

  /** The export itself may replace Lockstep's functions in an index by those of SQLite. */
  static String asExported(String stored) {
    return stored.replace("lockstep_lower", "lower").replace("lockstep_upper", "upper");
  }

  static int bytesOf(String literal) {
    return Words.string(literal).getBytes(StandardCharsets.UTF_8).length;
  }

  /** Reads the texts from the marker view. */
  public static Map<String, String> read(Connection file) throws SQLException {
    Map<String, String> texts = new HashMap<>();
    if (SchemaReader.catalogOf(file).table(SqlMode.MARKER_VIEW).column(COLUMN) == null) {
      return texts;
    }
    try (Statement statement = file.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT j.key, j.value FROM %s, temp.json_each(%s) AS j"
                    .formatted(SqlMode.MARKER_VIEW, COLUMN))) {
      while (row.next()) {
        texts.put(row.getString(1), row.getString(2));
      }
    }
    return texts;
  }

  /**
   * Returns the texts that may call a routine, by stored form. Only an object that is created from
   * its text follows a replaced function.
   */
  public static Map<String, String> ofCallers(Connection file) throws SQLException {
    if (!SqlMode.hasMarkerView(file)) {
      return Map.of();
    }
    Map<String, String> texts = read(file);
    Schema schema = new SchemaReader().read(file);
    List<StoredDefinition> objects = schema.stored("view", "trigger", "index", "table");
    Routines routines = schema.routines();
    Map<String, String> callers = new HashMap<>();
    for (StoredDefinition object : objects) {
      Words text = Words.of(texts.getOrDefault(checksum(object.sql()), ""));
      if (hasCall(text, routines) && defines(text.sql(), object)) {
        callers.put(
            object.sql(),
            object.type().equals("table")
                ? withCalls(object.sql(), text.sql(), routines)
                : text.sql());
      }
    }
    callers.entrySet().removeIf(caller -> caller.getKey().equals(caller.getValue()));
    return callers;
  }

  /**
   * Returns a table's stored form, in which the expressions with calls are as they were written.
   */
  private static String withCalls(String stored, String written, Routines routines)
      throws SQLException {
    EditedText text = new EditedText(SqliteGrouping.explicit(stored));
    try {
      for (List<WrittenTable.Computation> place :
          new WrittenTable(text.current(), written).computations.values()) {
        for (WrittenTable.Computation each : place) {
          if (hasCall(Words.of(each.written()), routines)) {
            text.replace(TableText.expression(each.constraint()).span(), each.written());
          }
        }
      }
    } catch (StatementException e) {
      throw new SQLException(e.getMessage(), e);
    }
    return text.current();
  }

  private static boolean hasCall(Words text, Routines routines) {
    return IntStream.range(0, text.size())
        .anyMatch(i -> text.isSymbol(i + 1, '(') && routines.has(text.unquoted(i)));
  }

  /** Stores the texts of the objects whose stored form is the exported one. */
  public static void restore(Map<String, String> texts, SqliteWriter writer) throws SQLException {
    for (StoredDefinition object : objects(writer.connection())) {
      String text = texts.get(checksum(object.sql()));
      if (text != null && WrittenTexts.fits(object.sql(), text) && defines(text, object)) {
        WrittenTexts.update(writer, WrittenTexts.store(object.sql(), text));
      }
    }
  }

  /** Other programs may have edited the file. */
  private static boolean defines(String text, StoredDefinition object) {
    StatementTree tree = SqlTexts.tryParse(text, Dialect.EXTENDED);
    CreateText written =
        tree instanceof Definition.CreateTableAs ? null : CreateText.of(text, tree);
    return written != null
        && written.translationIn(List.of(AnalyzedStatement.ofDefinition(object.sql()))) != null;
  }

  private static List<StoredDefinition> objects(Connection connection) throws SQLException {
    return new SchemaReader().read(connection).stored("table", "view", "trigger", "index");
  }

  /** Ignores layout and quotes, which a restore may change. */
  static String checksum(String stored) {
    CRC32C checksum = new CRC32C();
    checksum.update(String.join(" ", SqlTexts.tokens(stored)).getBytes(StandardCharsets.UTF_8));
    return Long.toHexString(checksum.getValue());
  }
}
