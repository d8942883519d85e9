package dev.lockstep.cli.shell;

import dev.lockstep.sql.syntax.text.QualifiedName;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;

/**
 * Completes keywords, table names and column names. Names are cached briefly, and read on a
 * separate connection so that completion does not affect an open transaction.
 */
final class NameCompleter implements Completer, AutoCloseable {
  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final List<String> KEYWORDS =
      List.of(
          """
          ALTER TABLE, ANALYZE, AND, AS, ASC, BEGIN, BETWEEN, BY, CASE, CHECK, COLLATE, COLUMN,
          COMMIT, CONSTRAINT, CREATE, CROSS JOIN, CURRENT_TIMESTAMP, DEFAULT, DELETE FROM,
          DESC, DISTINCT, DROP, ELSE, END, EXCEPT, EXISTS, EXPLAIN, FOREIGN KEY, FROM,
          FULL JOIN, GROUP BY, HAVING, IN, INDEX, INNER JOIN, INSERT INTO, INTERSECT, IS,
          JOIN, LEFT JOIN, LIKE, LIMIT, NOT, NULL, OFFSET, ON, OR, ORDER BY, PRIMARY KEY,
          REFERENCES, RETURNING, ROLLBACK, SAVEPOINT, SELECT, SET, TABLE, THEN, TRIGGER, UNION,
          UNIQUE, UPDATE, USING, VALUES, VIEW, WHEN, WHERE, WITH\
          """
              .split(",\\s"));

  /** Matches input after which a table name is expected. */
  private static final Pattern BEFORE_TABLE =
      Pattern.compile("(?is).*(\\b(from|join|into|update|table|references)|\\\\d[tv]?)\\s+$");

  private static final String ALIASED = "(?is)\\b(\\w+)\\s+(?:as\\s+)?%s\\b";

  /** Opens the connection from which table and column names are read. */
  interface Source {
    Connection connect() throws SQLException;
  }

  private final Source source;
  private final Map<String, Set<String>> columns = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private Connection connection;
  private long read;
  private boolean known;

  NameCompleter(Source source) {
    this.source = source;
  }

  @Override
  public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
    String word = line.word();
    String before = line.line().substring(0, line.cursor() - word.length());
    if (before.isBlank() && word.startsWith("\\")) {
      for (Commands.Name command : Commands.Name.values()) {
        candidates.add(
            new Candidate(command.text, command.text, null, command.description, null, null, true));
      }
      return;
    }
    refresh();
    suggest(before, word, line.line()).forEach(name -> candidates.add(new Candidate(name)));
  }

  /** Returns the candidates for the cursor position; the line editor filters them by prefix. */
  Collection<String> suggest(String before, String word, String statement) {
    int dot = word.lastIndexOf('.');
    if (dot > 0) {
      String qualifier = word.substring(0, dot);
      return Stream.concat(
              columnsOf(qualifier, statement).stream().map(column -> qualifier + "." + column),
              columns.keySet().stream()
                  .filter(table -> table.regionMatches(true, 0, word, 0, dot + 1)))
          .toList();
    }
    if (BEFORE_TABLE.matcher(before).matches()) {
      return columns.keySet();
    }
    Set<String> names = new LinkedHashSet<>();
    boolean lower = !word.isEmpty() && word.equals(word.toLowerCase(Locale.ROOT));
    KEYWORDS.forEach(keyword -> names.add(lower ? keyword.toLowerCase(Locale.ROOT) : keyword));
    names.addAll(columns.keySet());
    columns.values().forEach(names::addAll);
    return names;
  }

  /** Returns the columns of the table with this name or alias. */
  private Set<String> columnsOf(String name, String statement) {
    if (columns.containsKey(name)) {
      return columns.get(name);
    }
    Matcher alias = Pattern.compile(ALIASED.formatted(Pattern.quote(name))).matcher(statement);
    while (alias.find()) {
      if (columns.containsKey(alias.group(1))) {
        return columns.get(alias.group(1));
      }
    }
    return Set.of();
  }

  /** Drops the names and the connection, because the shell has gone to another database. */
  void forget() {
    known = false;
    columns.clear();
    try {
      close();
    } catch (SQLException e) {
      // The connection is given up either way.
    }
    connection = null;
  }

  private void refresh() {
    if (known && System.nanoTime() - read < FRESH_NANOS) {
      return;
    }
    try {
      if (connection == null || connection.isClosed()) {
        connection = source.connect();
      }
      Map<String, Set<String>> found = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
      String current = connection.getSchema();
      try (ResultSet names = connection.getMetaData().getColumns(null, null, "%", "%")) {
        while (names.next()) {
          String schema = names.getString("TABLE_SCHEM");
          String name = QualifiedName.inMessage(names.getString("TABLE_NAME"));
          String table =
              schema.equals(current) || schema.equals("main") ? name : schema + "." + name;
          if (!table.startsWith("sqlite_")) {
            found
                .computeIfAbsent(table, key -> new LinkedHashSet<>())
                .add(names.getString("COLUMN_NAME"));
          }
        }
      }
      columns.clear();
      columns.putAll(found);
    } catch (SQLException e) {
      // Keep the cached names: an unavailable cluster must not interrupt typing.
    }
    known = true;
    read = System.nanoTime();
  }

  /** For tests: the tables that are known. */
  List<String> tables() {
    return new ArrayList<>(columns.keySet());
  }

  @Override
  public void close() throws SQLException {
    if (connection != null) {
      connection.close();
    }
  }
}
