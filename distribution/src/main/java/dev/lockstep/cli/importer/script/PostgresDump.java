package dev.lockstep.cli.importer.script;

import dev.lockstep.cli.importer.core.ImportException;
import dev.lockstep.cli.importer.core.ImportSql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What pg_dump writes with {@code --inserts}. */
final class PostgresDump extends ForeignDump {
  /** Texts and names stay; casts and schemas go. */
  private static final Pattern SPECIAL =
      Pattern.compile(
          "('(?:[^']|'')*+'|\"[^\"]*+\")"
              + "|::\\s*(?:\"[^\"]+\"|\\w+)(?:\\.\\w+)?"
              + "(?: varying| precision| with(?:out)? time zone)?(?:\\([0-9, ]*\\))?(?:\\[])*"
              + "|\\b(?:public|pg_catalog)\\."
              + "|\\bUSING btree\\b|\\bONLY\\b|\\bNOT VALID\\b");

  /** How it keeps a list behind IN. */
  private static final String ONE_OF =
      " = ANY (?:\\(ARRAY\\[([^\\]]*)\\]\\)|\\(\\(ARRAY\\[([^\\]]*)\\]\\)\\))";

  private static final Pattern SCHEMA =
      Pattern.compile("^(INSERT\\s+INTO\\s+)(?:\\w+|\"[^\"]+\")\\.", Pattern.CASE_INSENSITIVE);

  private static final Pattern OVERRIDING =
      Pattern.compile(
          "(INSERT INTO (?:[^\\s\"]++|\"[^\"]*+\")++ (?:\\((?:[^\")]++|\"[^\"]*+\")*+\\) )?)"
              + "OVERRIDING SYSTEM VALUE ");

  private static final Set<String> PLAIN_TYPES =
      Set.of(
          "SMALLINT",
          "INTEGER",
          "BIGINT",
          "NUMERIC",
          "REAL",
          "DOUBLE",
          "BOOLEAN",
          "DATE",
          "TIME",
          "TIMESTAMP");

  private static final Set<String> PROGRAMS =
      Set.of("VIEW", "MATERIALIZED", "FUNCTION", "PROCEDURE", "TRIGGER", "RULE", "AGGREGATE");

  /** Tables by the names of the sequences that count their keys. */
  private final Map<String, String> sequences = new HashMap<>();

  /** All sequences that the dump creates, by their names. */
  private final Map<String, Sequence> created = new LinkedHashMap<>();

  private record Sequence(long next, long increment) {}

  PostgresDump(Connection connection) throws SQLException {
    super(connection);
  }

  @Override
  boolean escapesByBackslash() {
    return false;
  }

  @Override
  List<String> translated(String sql) throws ImportException {
    if (sql.regionMatches(true, 0, "INSERT", 0, "INSERT".length())) {
      String plain = SCHEMA.matcher(sql).replaceFirst("$1");
      DumpWords words =
          new DumpWords(plain.substring(0, Math.min(DumpPlan.HEAD_CHARS, plain.length())));
      words.skip("INSERT", "INTO");
      return rows(withoutOverriding(plain), words.name());
    }
    DumpWords words = new DumpWords(plain(sql));
    switch (words.keyword()) {
      case "COPY" ->
          throw new ImportException(
              "the rows of this dump are not SQL: dump them with 'pg_dump --inserts'");
      case "CREATE" -> {
        return create(words);
      }
      case "ALTER" -> {
        alter(words);
        return List.of();
      }
      case "SELECT" -> {
        count(words);
        return List.of();
      }
      case "DROP" -> {
        if (words.skip("SEQUENCE")) {
          words.skip("IF", "EXISTS");
          return List.of("DROP TABLE IF EXISTS " + ImportSql.quoted(words.name()));
        }
        return words.skip("TABLE") ? List.of(plain(sql)) : List.of();
      }
      case "UPDATE", "DELETE" -> {
        return List.of(sql);
      }
      default -> {
        // Settings, comments and rights of a PostgreSQL server.
        return List.of();
      }
    }
  }

  /** SQLite takes given values for an identity column without being told. */
  private static String withoutOverriding(String insert) {
    Matcher found = OVERRIDING.matcher(insert);
    return found.lookingAt() ? found.group(1) + insert.substring(found.end()) : insert;
  }

  private static String plain(String sql) {
    return SPECIAL
        .matcher(sql)
        .replaceAll(found -> found.group(1) == null ? "" : Matcher.quoteReplacement(found.group(1)))
        .replaceAll(ONE_OF, " IN ($1$2)");
  }

  private List<String> create(DumpWords words) {
    boolean isUnique = words.skip("UNIQUE");
    words.skip("OR", "REPLACE");
    words.skip("UNLOGGED");
    String type = words.keyword();
    if (type.equals("TABLE")) {
      String name = words.name();
      for (DumpWords item : words.items()) {
        String whole = item.rest();
        if (item.skip("CONSTRAINT") || item.skip("CHECK")) {
          table(name).constrain(whole);
        } else {
          column(name, item);
        }
      }
      return List.of(create(name));
    }
    if (type.equals("INDEX")) {
      String index = words.name();
      words.skip("ON");
      table(words.name()).index(isUnique, index, words.rest());
    } else if (type.equals("SEQUENCE")) {
      String name = words.name();
      long start = words.skipTo("START") && words.skip("WITH") ? number(words) : 1;
      long increment = words.skipTo("INCREMENT") && words.skip("BY") ? number(words) : 1;
      created.put(name, new Sequence(start, increment));
    } else if (PROGRAMS.contains(type)) {
      words.skip("VIEW");
      leaveOut(type.toLowerCase(Locale.ROOT) + " " + words.name());
    }
    return List.of();
  }

  private void column(String table, DumpWords item) {
    String name = item.take();
    String type = type(item);
    String certain = "";
    StringBuilder doubtful = new StringBuilder();
    while (!item.isEnd()) {
      if (item.skip("NOT", "NULL")) {
        certain = "NOT NULL";
      } else if (item.skip("DEFAULT")) {
        String value = item.part();
        if (value.equalsIgnoreCase("nextval")) {
          count(table, name, item);
          continue;
        }
        boolean isCall = item.isNext('(');
        String arguments = isCall ? item.part() : "";
        if (value.equalsIgnoreCase("now")) {
          doubtful.append("DEFAULT CURRENT_TIMESTAMP");
        } else {
          String whole = value.equals("-") ? value + item.take() : value + arguments;
          doubtful.append("DEFAULT ").append(isCall ? "(" + whole + ")" : whole);
        }
      } else if (item.skip("AS")) {
        doubtful.append(computed(type, item.part())).append(item.skip("STORED") ? " STORED" : "");
      } else if (item.skip("CHECK")) {
        table(table).constrain("CHECK " + item.part());
      } else {
        item.take();
      }
    }
    table(table).add(new TableDraft.Column(name, type, certain, doubtful.toString()));
  }

  private static String type(DumpWords item) {
    String type = item.keyword();
    boolean isVarying = item.skip("VARYING");
    item.skip("PRECISION");
    String size = item.isNext('(') ? item.part() : "";
    if (!item.skip("WITHOUT", "TIME", "ZONE")) {
      item.skip("WITH", "TIME", "ZONE");
    }
    if (type.equals("CHARACTER")) {
      return (isVarying ? "VARCHAR" : "CHAR") + size;
    }
    if (type.equals("BYTEA")) {
      return "BLOB";
    }
    // Arrays are texts, and so is what only PostgreSQL knows.
    boolean isPlain = PLAIN_TYPES.contains(type) && !item.rest().startsWith("[");
    return isPlain ? type + size : "TEXT";
  }

  private void alter(DumpWords words) {
    if (words.skip("SEQUENCE")) {
      String sequence = words.name();
      if (words.skip("OWNED", "BY")) {
        String table = words.take();
        words.take();
        table(table).count(words.take());
        sequences.put(sequence, table);
      }
      return;
    }
    if (!words.skip("TABLE")) {
      return;
    }
    words.skip("IF", "EXISTS");
    String table = words.name();
    if (words.skip("ALTER", "COLUMN")) {
      String column = words.take();
      if (words.skipTo("nextval", "IDENTITY")) {
        count(table, column, words);
      }
    } else if (words.skip("ADD")) {
      String whole = words.rest();
      words.skip("CONSTRAINT");
      words.take();
      if (words.skip("PRIMARY", "KEY")) {
        table(table).key(columnList(words));
      } else {
        table(table).constrain(whole);
      }
    }
  }

  /** Notes which sequence counts a column; it is named in the parentheses that come next. */
  private void count(String table, String column, DumpWords words) {
    table(table).count(column);
    for (DumpWords argument : words.items()) {
      if (argument.isLiteralNext()) {
        sequences.put(sequence(argument), table);
      } else if (argument.skipTo("NAME")) {
        sequences.put(argument.name(), table);
      }
    }
  }

  /** The name in a text such as {@code 'public.orders_id_seq'}. */
  private static String sequence(DumpWords words) {
    return words.take().replaceFirst(".*\\.", "").replace("\"", "");
  }

  /** {@code SELECT setval('public.sequence', 2, true)}: false if the number was not given yet. */
  private void count(DumpWords words) {
    if (!words.skip("setval")) {
      return;
    }
    List<DumpWords> arguments = words.items();
    String name = sequence(arguments.get(0));
    long last = number(arguments.get(1));
    boolean given = arguments.size() < 3 || arguments.get(2).keyword().equals("TRUE");
    created.computeIfPresent(
        name, (same, old) -> new Sequence(given ? last + old.increment : last, old.increment));
    String table = sequences.get(name);
    if (table != null) {
      table(table).last(given ? last : last - 1);
    }
  }

  private static long number(DumpWords words) {
    return Long.parseLong((words.isNext('-') ? words.take() : "") + words.take());
  }

  /**
   * Sequences that count no column, as those of Hibernate: tables, as CREATE SEQUENCE makes them.
   */
  @Override
  List<String> otherObjects() {
    List<String> statements = new ArrayList<>();
    created.forEach(
        (name, sequence) -> {
          if (!sequences.containsKey(name)) {
            String table = ImportSql.quoted(name);
            statements.add(
                "CREATE TABLE "
                    + table
                    + " (next_val BIGINT NOT NULL, increment_by BIGINT NOT NULL)");
            statements.add(
                "INSERT INTO "
                    + table
                    + " VALUES ("
                    + sequence.next
                    + ", "
                    + sequence.increment
                    + ")");
          }
        });
    return statements;
  }
}
