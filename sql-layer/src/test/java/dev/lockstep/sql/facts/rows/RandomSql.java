package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.facts.rows.Database.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Draws schemas and statements for the tables t0, t1 and t2, each with the columns k, a, b and v.
 * Values come from a small set, so that statements often meet.
 *
 * <p>Templates have placeholders in angle brackets, which are expanded until none is left.
 */
final class RandomSql {
  private static final Pattern PLACEHOLDER = Pattern.compile("<([a-zA-Z]+)>");

  private static final Object[] ODD_VALUES = {
    null,
    null,
    "1",
    "2",
    "02",
    "2.0",
    " 1",
    "a",
    "A",
    "a ",
    "a%",
    "2*",
    "b",
    "B",
    "",
    "é",
    "😀",
    "\uFB01",
    1.0,
    2.0,
    1.5,
    -0.0,
    -1L,
    9007199254740993L,
    9007199254740992.0,
    new byte[] {'a'},
    new byte[] {-1}
  };

  private static final String[] QUERIES = {
    "SELECT <list> FROM <T> WHERE <where>",
    "SELECT <list> FROM <T> WHERE <where>",
    "SELECT <list> FROM <T> WHERE <where> ORDER BY <c> <direction> <nulls> <limit>",
    "SELECT <list> FROM <T> WHERE a = <x> ORDER BY b <direction> <nulls> <limit>",
    "SELECT <list> FROM <T> ORDER BY <c> <direction> <limit>",
    "SELECT <aggregate> FROM <T> WHERE <where>",
    "SELECT <aggregate> FROM <T>",
    "SELECT <list> FROM <T> WHERE <test> ORDER BY <c> <direction> LIMIT <count>",
    "SELECT v FROM <T> WHERE k = (SELECT a FROM <T> WHERE k > <x> ORDER BY k LIMIT <count>)",
    "SELECT <aggregate> FROM (<first>)",
    "SELECT y.v FROM (<first>) x <join> <T> y ON y.<c> = x.<c>",
    "SELECT DISTINCT <c> FROM <T> WHERE <where>",
    "SELECT <c>, count(*) FROM <T> WHERE <where> GROUP BY 1",
    "SELECT x.<c>, y.<c> FROM <T> x <join> <T> y ON y.<c> <op> x.<c> WHERE x.<test> <limit>",
    "SELECT y.v FROM <T> x <join> <T> y ON y.a = x.<c> AND y.b <op> x.<c> WHERE x.<test>",
    "SELECT z.<c> FROM <T> x <join> <T> y ON y.k = x.<c> <join> <T> z ON z.<c> IS y.<c> WHERE x.k ="
        + " <x>",
    "SELECT (SELECT <aggregate> FROM <T> WHERE <c> <op> x.<c>) FROM <T> x WHERE <where>",
    "SELECT <list> FROM <T> x WHERE <test> AND <not> EXISTS (SELECT 1 FROM <T> WHERE <c> = x.<c>)",
    "SELECT <list> FROM <T> WHERE <c> <not> IN (SELECT <c> FROM <T> WHERE <where> <limit>)",
    "SELECT <x> <not> IN (SELECT <c> FROM <T>), (<x>, <x>) IN (SELECT a, b FROM <T>)",
    "SELECT <list> FROM <T> WHERE <c> <op> (SELECT <aggregate> FROM <T> WHERE <where>)",
    "SELECT <c> FROM <T> WHERE <where> <compound> SELECT <c> FROM <T> WHERE <where> ORDER BY 1"
        + " <limit>",
    "SELECT <list> FROM joined WHERE <where>",
    "WITH m AS MATERIALIZED (SELECT * FROM <T> WHERE <where>) SELECT y.v FROM m, <T> y WHERE y.<c>"
        + " = m.<c>",
    "WITH RECURSIVE r(n) AS (SELECT <x> UNION SELECT <c> FROM <T>, r WHERE k = n) SELECT * FROM r",
    "SELECT v FROM <T>, (VALUES (<x>), (<x>)) WHERE <c> = column1",
    "SELECT v FROM <T> WHERE <c> IN (SELECT value FROM json_each('[1, 2]'))",
    "SELECT count(*) OVER (ORDER BY <c>) FROM <T> WHERE <where>",
  };

  private static final String[] WRITES = {
    "INSERT <or> INTO <T> (k, a, b, v) VALUES (<x>, <x>, <x>, <x>)",
    "INSERT <or> INTO <T> (k, a, b, v) VALUES (?, ?, ?, ?)",
    "INSERT <or> INTO <T> (a, b) VALUES (<x>, <x>)",
    "INSERT <or> INTO <T> (k, a, b) VALUES (<x>, <x>, <x>), (<x>, <x>, <x>)",
    "INSERT <or> INTO <T> (k, a, b) VALUES (abs(<x>) * 2, lower(<x>), <x>)",
    "INSERT <or> INTO <T> (k, a, b) SELECT <c>, <c>, <x> FROM <T> WHERE <where>",
    "INSERT INTO <T> (k, a, b) VALUES (<x>, <x>, <x>) ON CONFLICT DO UPDATE SET <set> RETURNING v",
    "INSERT INTO <T> (k, a, b) VALUES (<x>, <x>, <x>) ON CONFLICT DO UPDATE SET <c> = excluded.<c>",
    "UPDATE <or> <T> SET <set> WHERE <where> <returning>",
    "UPDATE <or> <T> SET <set>, <set> WHERE <where> <returning>",
    "UPDATE <T> SET v = <x> WHERE k = <x>",
    "UPDATE <T> SET <set> WHERE k = <x> <returning>",
    "UPDATE <T> SET <set> WHERE k = (SELECT min(k) FROM <T> WHERE <where>)",
    "UPDATE <T> SET <c> = (SELECT <c> FROM <T> WHERE <where>) WHERE <where>",
    "UPDATE <T> AS x SET <c> = y.<c> FROM <T> y WHERE x.<c> = y.<c> AND y.<test>",
    "DELETE FROM <T> WHERE <where> <returning>",
    "DELETE FROM <T> WHERE k = <x>",
    "DELETE FROM <T> WHERE k IN (SELECT <c> FROM <T> WHERE <where> ORDER BY <c> LIMIT 1)",
    "UPDATE <or> t1 SET <set> WHERE <c> IN (SELECT <c> FROM t1 <ordered>) <returning>",
    "DELETE FROM t0 WHERE <c> = (SELECT <c> FROM t0 <ordered>) <returning>",
    "UPDATE <T> SET <c> = (SELECT <c> FROM <T> <ordered>) WHERE <where> <returning>",
    "INSERT <or> INTO <T> (k, a, b) SELECT <c>, <c>, <x> FROM (<first>)",
    "DELETE FROM <T> <all>",
  };

  private final Random random;
  private final String[] types;

  /** {@code types} are the declared types from which the columns draw. */
  RandomSql(Random random, String... types) {
    this.random = random;
    this.types = types.clone();
  }

  List<String> schema() {
    List<String> schema = new ArrayList<>();
    for (int t = 0; t < 3; t++) {
      schema.add("CREATE TABLE t" + t + expand(table(t)));
      for (int i = random.nextInt(5); i > 0; i--) {
        schema.add(expand("CREATE <unique> INDEX i%d%d ON t%d <index>".formatted(t, i, t)));
      }
      if (random.nextInt(4) == 0) {
        String event = pick("INSERT", "UPDATE", "UPDATE OF v", "DELETE");
        String row =
            event.equals("INSERT") ? "new" : event.equals("DELETE") ? "old" : pick("old", "new");
        String body = expand("<action>").replace("row.", row + ".");
        schema.add(
            "CREATE TRIGGER r%d %s %s ON t%d BEGIN %s; END"
                .formatted(t, pick("AFTER", "AFTER", "BEFORE"), event, t, body));
      }
    }
    schema.add("CREATE VIEW joined AS SELECT x.k, x.a, y.b, y.v FROM t1 x JOIN t0 y ON y.k = x.a");
    return schema;
  }

  /** Only t0 is referred to, and has k as its key. */
  private String table(int number) {
    String reference =
        number > 0 && random.nextBoolean()
            ? " REFERENCES t0 ON DELETE <cascade> ON UPDATE <cascade>"
            : "";
    String columns =
        "a <type> <collate>" + reference + ", <generated> b <type> <collate>, v <check>";
    return switch (random.nextInt(number == 0 ? 6 : 9)) {
      case 0, 1 -> "(k INTEGER PRIMARY KEY <auto>, " + columns + ")";
      case 2 -> "(" + columns + ", k <type> <collate> PRIMARY KEY <conflict>)";
      case 3 -> "(" + columns + ", k <type> <collate>, PRIMARY KEY (k <direction>)) WITHOUT ROWID";
      case 4 -> "(k INT PRIMARY KEY, a TEXT" + reference + ", b REAL, v ANY) STRICT";
      case 5 ->
          "(k INTEGER PRIMARY KEY, "
              + columns
              + ", up REFERENCES t"
              + number
              + " ON DELETE CASCADE DEFAULT <up>)";
      case 6 -> "(k <type>, " + columns + ", PRIMARY KEY (a, b <direction>)) WITHOUT ROWID";
      case 7 -> "(k <type>, " + columns + ", PRIMARY KEY (a, b))";
      default -> "(k <type>, " + columns + ")";
    };
  }

  String query() {
    return expand(pick(QUERIES));
  }

  String write() {
    return expand(pick(WRITES));
  }

  Call call(String sql, int rowCount) {
    List<Object[]> rows = new ArrayList<>();
    while (rows.size() < rowCount) {
      rows.add(sql.chars().filter(c -> c == '?').mapToObj(c -> value()).toArray());
    }
    return new Call(sql, rows);
  }

  private Object value() {
    return random.nextInt(4) == 0
        ? ODD_VALUES[random.nextInt(ODD_VALUES.length)]
        : (Object) (1L + random.nextInt(6));
  }

  private String expand(String template) {
    return PLACEHOLDER.matcher(template).replaceAll(found -> expand(choose(found.group(1))));
  }

  private String choose(String placeholder) {
    return switch (placeholder) {
      case "T" -> pick("t0", "t1", "t2");
      case "c" -> pick("k", "k", "a", "a", "b", "v");
      case "x" ->
          rarely(
              () ->
                  pick(
                      "1",
                      "2",
                      "'2'",
                      "'a'",
                      "2.5",
                      "NULL",
                      "9007199254740993",
                      "? - 1",
                      "lower(?)",
                      "upper(trim(?))",
                      "rtrim(?) || ''",
                      "CAST(? AS TEXT)"),
              "?");
      case "op" -> pick("=", "=", "=", "IS", "<", "<=", ">", ">=");
      case "test" ->
          pick("<c> = <x>", "<c> <op> <x>", "<c> BETWEEN <x> AND <x>", "<c> IN (<x>, <x>, <x>)");
      case "where" ->
          pick(
              "<test>",
              "<test>",
              "<test> AND <test>",
              "(<test> OR <test>)",
              "(<c> = <x> OR <c> = <x> OR <test>)",
              "<test> AND v > 2",
              "a = <x> AND b <op> <x>",
              "a = <x> AND b > <x> AND b < <x>",
              "k >= <x> AND k < <x>",
              "(a, b) <op> (<x>, <x>)",
              "a IN (<x>, <x>) AND <test>",
              "<c> <op> <x> COLLATE NOCASE",
              "<c> IS <not> NULL",
              "a LIKE 'a%'",
              "b GLOB '2*'",
              "<c> LIKE ?",
              "<c> GLOB ?",
              "lower(a) = <x>",
              "v > 2 AND <test>");
      case "list" -> pick("*", "<c>", "<c>", "1");
      case "aggregate" -> pick("count(*)", "min(<c>)", "max(<c>)", "total(v)");
      case "join" -> pick("JOIN", "CROSS JOIN", "LEFT JOIN", rarely(() -> "FULL JOIN", "JOIN"));
      case "compound" -> pick("UNION", "UNION ALL", "EXCEPT");
      case "set" -> pick("<c> = <x>", "<c> = <x>", "v = v + 1", "<c> = <c>", "b = b + 1");
      case "or" -> pick("", "", "OR REPLACE", "OR IGNORE");
      case "returning" -> pick("", "RETURNING <c>");
      case "limit" -> pick("", "LIMIT 1", "LIMIT 2", "LIMIT 1 OFFSET 1");
      case "first" -> "SELECT * FROM <T> <ordered>";
      case "ordered" ->
          pick("", "WHERE <test>", "WHERE <c> IS NOT NULL")
              + " ORDER BY <c> <direction> LIMIT <count>";
      case "count" -> pick("1", "2", "?") + pick("", "", " OFFSET 1", " OFFSET ?");
      case "all" -> pick("", "WHERE <where>", "WHERE <where>");
      case "not" -> pick("", "NOT");
      case "direction" -> pick("", "", "DESC");
      case "nulls" -> pick("NULLS FIRST", "NULLS LAST", "");
      case "type" -> pick(types);
      case "collate" -> rarely(() -> pick("COLLATE NOCASE", "COLLATE RTRIM"), "");
      case "generated" ->
          rarely(
              () -> pick("g AS (v + 1),", "g AS (v + 1) STORED,", "g AS (v * 9 + b) UNIQUE,"), "");
      case "check" -> rarely(() -> pick("CHECK (v IS NOT b)", "NOT NULL DEFAULT 3"), "");
      case "auto" -> rarely(() -> "AUTOINCREMENT", "");
      case "up" -> pick("NULL", "1");
      case "conflict" -> rarely(() -> "ON CONFLICT REPLACE", "");
      case "cascade" -> pick("CASCADE", "CASCADE", "SET NULL", "NO ACTION", "RESTRICT");
      case "unique" -> rarely(() -> "UNIQUE", "");
      case "index" ->
          pick(
              "(<c> <direction>)",
              "(a <direction>, b <direction>)",
              "(a, b <direction>, v)",
              "(<c> <collate>)",
              "(b, k)",
              "(lower(a), b)",
              "(<c>) WHERE <c> IS NOT NULL",
              "(<c>) WHERE v > 2");
      case "action" ->
          pick(
              "UPDATE <T> SET <c> = row.<c> WHERE <c> = row.<c>",
              "UPDATE <T> SET v = v + 1 WHERE k = row.<c>",
              "DELETE FROM <T> WHERE <c> = row.<c>",
              "INSERT OR IGNORE INTO <T> (k, a, b) VALUES (row.<c>, row.<c>, row.<c>)",
              "SELECT raise(ABORT, 'no') FROM <T> WHERE <c> = row.<c> AND v = 1");
      default -> throw new IllegalArgumentException(placeholder);
    };
  }

  private String rarely(Supplier<String> rare, String usual) {
    return random.nextInt(4) == 0 ? rare.get() : usual;
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
