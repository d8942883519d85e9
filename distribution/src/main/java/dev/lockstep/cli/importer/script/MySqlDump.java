package dev.lockstep.cli.importer.script;

import dev.lockstep.cli.importer.core.ImportException;
import dev.lockstep.cli.importer.core.ImportSql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What mysqldump, mariadb-dump and phpMyAdmin write. */
final class MySqlDump extends ForeignDump {
  /** What a dump has in comments that only MySQL reads. */
  private static final Pattern PROGRAM =
      Pattern.compile(
          "\\b(view|trigger|procedure|function|event)\\s+`([^`]+)`", Pattern.CASE_INSENSITIVE);

  private static final Set<String> TEXTS = Set.of("SET", "JSON");
  private static final Set<String> BYTES = Set.of("BINARY", "VARBINARY", "GEOMETRY", "POINT");

  MySqlDump(Connection connection) throws SQLException {
    super(connection);
  }

  @Override
  boolean escapesByBackslash() {
    return true;
  }

  @Override
  void passedOver(String text) {
    Matcher program = PROGRAM.matcher(text);
    while (program.find()) {
      leaveOut(program.group(1).toLowerCase(Locale.ROOT) + " " + program.group(2));
    }
  }

  @Override
  List<String> translated(String sql) throws ImportException {
    DumpWords words = new DumpWords(sql.substring(0, Math.min(DumpPlan.HEAD_CHARS, sql.length())));
    switch (words.keyword()) {
      case "INSERT", "REPLACE" -> {
        words.skip("IGNORE");
        words.skip("INTO");
        return rows(sql.replaceFirst("(?i)^INSERT\\s+IGNORE", "INSERT OR IGNORE"), words.name());
      }
      case "CREATE" -> {
        DumpWords whole = new DumpWords(sql);
        whole.take();
        if (whole.skip("TABLE")) {
          return List.of(table(whole));
        }
        passedOver(sql);
        return List.of();
      }
      case "ALTER" -> {
        alter(new DumpWords(sql));
        return List.of();
      }
      case "DROP" -> {
        return words.skip("TABLE") ? List.of(sql) : List.of();
      }
      case "UPDATE", "DELETE" -> {
        return List.of(sql);
      }
      default -> {
        // Settings, locks and transactions of a MySQL server.
        return List.of();
      }
    }
  }

  private String table(DumpWords words) {
    words.skip("IF", "NOT", "EXISTS");
    String name = words.name();
    TableDraft table = table(name);
    for (DumpWords item : words.items()) {
      item(table, name, item);
    }
    options(table, words);
    return create(name);
  }

  private static void options(TableDraft table, DumpWords words) {
    while (words.skipTo("AUTO_INCREMENT")) {
      if (words.isNext('=')) {
        words.take();
        table.last(Long.parseLong(words.take()) - 1);
      }
    }
  }

  /** phpMyAdmin gives tables their keys behind the rows. */
  private void alter(DumpWords words) {
    words.take();
    words.skip("TABLE");
    String name = words.name();
    DumpWords items = new DumpWords("(" + words.rest() + ")");
    for (DumpWords item : items.items()) {
      if (item.skip("ADD")) {
        item(table(name), name, item);
      } else if (item.skip("MODIFY")) {
        column(table(name), name, item);
      } else {
        options(table(name), item);
      }
    }
  }

  private void item(TableDraft table, String tableName, DumpWords item) {
    if (item.skip("PRIMARY", "KEY")) {
      table.key(columnList(item));
    } else if (item.skip("UNIQUE")) {
      index(table, tableName, true, item);
    } else if (item.skip("FULLTEXT") || item.skip("SPATIAL")) {
      leaveOut("a full-text or spatial index of " + tableName);
    } else if (item.skip("KEY") || item.skip("INDEX")) {
      index(table, tableName, false, item);
    } else {
      String whole = item.rest();
      if (item.skip("CONSTRAINT") || item.skip("FOREIGN") || item.skip("CHECK")) {
        table.constrain(whole);
      } else {
        column(table, tableName, item);
      }
    }
  }

  /** Names of indexes are those of a table in MySQL, and of the whole database in SQLite. */
  private static void index(TableDraft table, String tableName, boolean isUnique, DumpWords item) {
    if (!item.skip("KEY")) {
      item.skip("INDEX");
    }
    String name = item.isNext('(') ? "key" : item.take();
    table.index(isUnique, tableName + "_" + name, columnList(item));
  }

  private void column(TableDraft table, String tableName, DumpWords item) {
    String name = item.take();
    String type = type(item);
    if (type.startsWith("ENUM")) {
      // MySQL stores the empty text in place of what is none of them.
      String values = type.replaceFirst("ENUM\\(", "('', ");
      table.constrain("CHECK (" + ImportSql.quoted(name) + " IN " + values + ")");
      type = "TEXT";
    }
    String certain = "";
    StringBuilder doubtful = new StringBuilder();
    while (!item.isEnd()) {
      if (item.skip("NOT", "NULL")) {
        certain = "NOT NULL";
      } else if (item.skip("AUTO_INCREMENT")) {
        table.count(name);
      } else if (item.skip("DEFAULT")) {
        doubtful.append("DEFAULT ").append(value(item));
      } else if (item.skip("ON", "UPDATE")) {
        value(item);
        leaveOut("ON UPDATE of " + tableName + "." + name);
      } else if (item.skip("AS")) {
        doubtful.append(computed(type, item.part()));
        doubtful.append(item.skip("STORED") || item.skip("PERSISTENT") ? " STORED" : "");
      } else if (item.skip("CHECK")) {
        table.constrain("CHECK " + item.part());
      } else if (item.skip("COLLATE") || item.skip("SET") || item.skip("COMMENT")) {
        item.take();
      } else {
        item.take();
      }
    }
    table.add(new TableDraft.Column(name, type, certain, doubtful.toString()));
  }

  private static String type(DumpWords item) {
    String type = item.keyword();
    String size = item.isNext('(') ? item.part() : "";
    if (type.equals("BIT") || type.equals("TINYINT")) {
      return size.equals("(1)") ? "BOOLEAN" : "INTEGER";
    }
    if (TEXTS.contains(type)) {
      return "TEXT";
    }
    return BYTES.contains(type) ? "BLOB" : type + size;
  }

  private static String value(DumpWords item) {
    if (item.skip("CURRENT_TIMESTAMP") || item.skip("NOW")) {
      if (item.isNext('(')) {
        item.part();
      }
      return "CURRENT_TIMESTAMP";
    }
    String value = item.part();
    if (value.matches("[bB]|_\\w+") && item.isLiteralNext()) {
      String text = item.take();
      return value.matches("[bB]")
          ? String.valueOf(Long.parseLong(text, 2))
          : "'" + text.replace("'", "''") + "'";
    }
    return value.equals("-") ? value + item.take() : value;
  }
}
