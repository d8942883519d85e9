package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.runtime.access.Ownership;
import dev.lockstep.sql.runtime.feed.Feed;
import dev.lockstep.sql.runtime.feed.Feeds;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.stored.TemporaryObjects;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the tables and views that a series of logged statements with DDL may change. {@link
 * TableUse} cannot tell, because the statements compile only once the earlier ones have run.
 *
 * <p>Each statement causes events on the tables that it names as targets. Triggers, foreign keys
 * and views are edges along which events spread. Edges are added but never removed, so the result
 * is complete whichever statements fail or are rolled back. The consistency of reads depends on
 * that. All names are in lower case. Not thread-safe.
 */
public final class MigratedTables {
  private enum Effect {
    /** Queries that name the object may get another answer. */
    CHANGE,
    /** A change that may also insert or update rows. */
    WRITE,
    /** A write that may also delete rows. */
    DELETE
  }

  private record Event(Effect effect, String name) {}

  private final Map<Event, Set<Event>> edges = new HashMap<>();
  private final Set<Event> events = new HashSet<>();

  private MigratedTables() {}

  /** Starts from the connection's schema. */
  public static MigratedTables of(Connection connection) throws SQLException {
    MigratedTables tables = new MigratedTables();
    try (Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT lower(name), sql, type = 'table' AND rootpage = 0, "
                    + SequenceUpdate.IS_SEQUENCE
                    + " FROM sqlite_schema WHERE type <> 'index'")) {
      Set<String> names = new HashSet<>();
      Set<String> virtual = new HashSet<>();
      while (row.next()) {
        names.add(row.getString(1));
        tables.addEdges(Words.of(row.getString(2)));
        if (row.getBoolean(3)) {
          virtual.add(row.getString(1));
        } else if (row.getBoolean(4)) {
          // Functions write to sequences without naming them as targets.
          tables.cause(Effect.WRITE, row.getString(1));
        }
      }
      for (String table : virtual) {
        names.stream()
            .filter(shadow -> shadow.startsWith(table + "_"))
            .forEach(shadow -> tables.connect(Effect.WRITE, table, Effect.DELETE, shadow));
      }
    }
    for (Feed feed : Feeds.read(connection)) {
      tables.cause(Effect.CHANGE, SqlNames.lower(feed.storage()));
    }
    return tables;
  }

  /** Returns all that could be a name in a text. SQLite also takes strings for names. */
  public static Set<String> namesIn(String sql) {
    Words words = Words.of(sql);
    return IntStream.range(0, words.size())
        .mapToObj(i -> SqlNames.lower(words.unquoted(i)))
        .collect(Collectors.toSet());
  }

  /** Returns the tables, views and indexes that the statements so far may change. */
  public Set<String> changed() {
    return events.stream().map(Event::name).collect(Collectors.toSet());
  }

  /** Adds the next statement. Returns false if it may change anything. */
  public boolean add(String sql) {
    Words words = Words.of(sql);
    return switch (StatementShape.of(sql).kind()) {
      case QUERY, EXPLAIN, SAVEPOINT_CONTROL, PRAGMA_READ, PRAGMA_WRITE -> true;
      // A query that needs the renamed rights also names the renamed object.
      case DML -> Ownership.isRename(sql) || addWrite(words);
      case DDL -> addDefinition(words);
      case MAINTENANCE -> !words.are(0, "VACUUM");
      case TRANSACTION_CONTROL, ACCESS -> false;
    };
  }

  private boolean addWrite(Words write) {
    if (write.are(0, "UPDATE", "SQLITE_SCHEMA")) {
      return addSchemaEdit(write);
    }
    Effect effect = hasWord(write, "DELETE") || replaces(write) ? Effect.DELETE : Effect.WRITE;
    Set<String> targets = targetsOf(write);
    targets.forEach(table -> cause(effect, table));
    return targets.stream().noneMatch(MigratedTables::isInternal);
  }

  /** Adds an overwritten definition. Its strings hold the old and new names and definitions. */
  private boolean addSchemaEdit(Words update) {
    boolean namesObject = false;
    for (int i = 3; i < update.size(); i++) {
      if (update.is(i, SqlToken.Type.STRING)) {
        Words text = Words.of(update.unquoted(i));
        if (!(text.are(0, "CREATE") ? addDefinition(text) : addFragment(text, update))) {
          return false;
        }
        if (update.isOneOf(i - 2, "NAME", "TBL_NAME") && update.isSymbol(i - 1, '=')) {
          cause(Effect.WRITE, nameAt(update, i));
          namesObject |= update.isOneOf(i - 3, "WHERE", "AND") && !isInternal(nameAt(update, i));
        }
      }
    }
    return namesObject && !hasWord(update, "OR") && !hasWord(update, "SELECT");
  }

  /** Adds a text that an update may splice into a table's definition, such as a new column. */
  private boolean addFragment(Words fragment, Words update) {
    if (hasWord(fragment, "REFERENCES") && update.are(update.size() - 3, "NAME")) {
      addEdgesOfTable(nameAt(update, update.size() - 1), fragment);
      return true;
    }
    return !hasWord(fragment, "ON");
  }

  private boolean addDefinition(Words definition) {
    int kind = kindIn(definition);
    String name = definedName(definition);
    addEdges(definition);
    if (definition.are(kind, "TABLE")) {
      cause(definition.are(0, "DROP") ? Effect.DELETE : Effect.WRITE, name);
    } else if (definition.isOneOf(kind, "VIEW", "INDEX")) {
      cause(Effect.CHANGE, name);
    }
    return definition.isOneOf(kind, "TABLE", "VIEW", "INDEX", "TRIGGER") && !isInternal(name);
  }

  private void addEdges(Words definition) {
    int kind = kindIn(definition);
    String name = definedName(definition);
    if (definition.are(kind, "VIEW")) {
      namesIn(definition.sql()).forEach(used -> connect(Effect.CHANGE, used, Effect.CHANGE, name));
    } else if (definition.are(kind, "TABLE")) {
      addEdgesOfTable(name, definition);
    } else if (definition.are(0, "CREATE", "TRIGGER")) {
      int on = kind;
      while (on < definition.size() && !definition.are(on, "ON")) {
        on++;
      }
      for (String target : targetsOf(definition)) {
        connect(Effect.WRITE, nameAt(definition, on + 1), Effect.DELETE, target);
      }
    }
  }

  private void addEdgesOfTable(String table, Words definition) {
    String parent = table;
    for (int i = 0; i < definition.size(); i++) {
      if (definition.are(i, "REFERENCES")) {
        parent = nameAt(definition, i + 1);
      } else if (definition.are(i, "ON") && definition.isOneOf(i + 2, "CASCADE", "SET")) {
        Effect effect = definition.are(i + 1, "DELETE") ? Effect.DELETE : Effect.WRITE;
        connect(effect, parent, Effect.DELETE, table);
      } else if (definition.are(i, "CONFLICT", "REPLACE")) {
        connect(Effect.WRITE, table, Effect.DELETE, table);
      } else if (definition.are(i, "RENAME", "TO")) {
        for (Effect effect : Effect.values()) {
          connect(effect, table, effect, nameAt(definition, i + 2));
          connect(effect, nameAt(definition, i + 2), effect, table);
        }
      }
    }
  }

  private void connect(Effect cause, String from, Effect effect, String to) {
    Event source = new Event(cause, from);
    edges.computeIfAbsent(source, any -> new HashSet<>()).add(new Event(effect, to));
    if (events.contains(source)) {
      cause(effect, to);
    }
  }

  private void cause(Effect effect, String name) {
    Deque<Event> open = new ArrayDeque<>(List.of(new Event(effect, name)));
    while (!open.isEmpty()) {
      Event event = open.pop();
      if (events.add(event)) {
        open.addAll(edges.getOrDefault(event, Set.of()));
        open.add(
            new Event(event.effect == Effect.DELETE ? Effect.WRITE : Effect.CHANGE, event.name));
      }
    }
  }

  /** Returns the targets of the writes in a text. */
  private static Set<String> targetsOf(Words words) {
    Set<String> targets = new HashSet<>();
    for (int i = 0; i < words.size(); i++) {
      if (words.are(i, "UPDATE", "OR")) {
        targets.add(nameAt(words, i + 3));
      } else if (words.are(i, "DELETE", "FROM")) {
        targets.add(nameAt(words, i + 2));
      } else if (words.isOneOf(i, "INTO", "UPDATE") && !words.isOneOf(i + 1, "ON", "SET")) {
        targets.add(nameAt(words, i + 1));
      }
    }
    return targets;
  }

  /** Whether an object holds rights, settings or types, on which any query may depend. */
  private static boolean isInternal(String name) {
    return (name.startsWith("sqlite_") || name.contains("lockstep"))
        && !name.matches("sqlite_(sequence|stat\\d)")
        && !TemporaryObjects.isMarker(name);
  }

  private static boolean replaces(Words write) {
    return IntStream.range(0, write.size())
        .anyMatch(i -> write.are(i, "REPLACE") && !write.isSymbol(i + 1, '('));
  }

  private static boolean hasWord(Words words, String word) {
    return words.contains(new Words.Range(0, words.size()), word);
  }

  private static int kindIn(Words definition) {
    return definition.isOneOf(1, "UNIQUE", "VIRTUAL") ? 2 : 1;
  }

  private static String definedName(Words definition) {
    int at = kindIn(definition) + 1;
    return nameAt(
        definition,
        at + (definition.are(at, "IF", "NOT") ? 3 : definition.are(at, "IF", "EXISTS") ? 2 : 0));
  }

  /** Returns the name at a token, without its schema. */
  private static String nameAt(Words words, int at) {
    int name = words.isSymbol(at + 1, '.') ? at + 2 : at;
    return name < words.size() ? SqlNames.lower(words.unquoted(name)) : "";
  }
}
