package dev.lockstep.testkit.postgres;

import static java.util.Map.entry;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates a schema and statements that PostgreSQL and the standard mode both understand. In a
 * template, {@code $} and a letter stand for an expression, and {@code #} and a letter for a
 * literal or a parameter: an integer ({@code i}), exact decimal ({@code n}), quotient ({@code q}),
 * date ({@code d}), timestamp ({@code t}), interval ({@code v}), text ({@code s}), text with blanks
 * ({@code h}), boolean ({@code b}), array of integers ({@code a}), JSONB document ({@code j}) or
 * enum ({@code e}). {@code #r} is a double, and {@code #k} a key of a document.
 */
final class TypedSqlGenerator {
  /** A statement with its parameters. */
  record BoundSql(String sql, List<Object> parameters) {}

  static final String ENUM = "CREATE TYPE mood AS ENUM ('sad', 'ok', 'glad', '10', '9')";

  private static final Pattern HOLE = Pattern.compile("[$#][a-z]");
  private static final Map<Character, String> COLUMNS =
      Map.of(
          'i', "i;k", 'n', "a;b;c", 'd', "d", 't', "t", 's', "s", 'b', "f", 'h', "h;g;w;e", 'a',
          "list", 'j', "doc", 'e', "m");
  private static final Map<Character, String> CASTS = Map.of('b', "::boolean", 'd', "::date");

  /** Values of these types are always written or bound as texts, and then cast. */
  private static final Map<Character, String> CASTS_OF_TEXTS =
      Map.of('a', "::int[]", 'j', "::jsonb", 'e', "::mood");

  private static final String DOCUMENT = "'{\"n\": 1.50, \"b\": true}'";
  private static final String DOCUMENTS =
      """
      {};{"i": 7, "n": 1.5};{"s": "Zoe", "o": {"n": null}, "i": -2};{"n":1.5};[1, "s", {"n": 2}];"s"\
      """;
  private static final String CHOICES =
      ";coalesce($_, $_);CASE WHEN $b THEN $_ ELSE $_ END;nullif($_, $_);(SELECT $_)";
  private static final String ALTERNATIVES = CHOICES + ";greatest($_, $_);least($_, $_, $_)";
  private static final Map<Character, String> OPERATIONS =
      Map.ofEntries(
          entry(
              'a',
              "($a || $a);array_append($a, i::int);array_prepend(3, $a);array_remove($a,"
                  + " 1);ARRAY[id, 2];array_cat($a, $a);array_replace($a, 2, id);($a)[2:3]"
                  + CHOICES),
          entry(
              'j',
              "($j -> #k);($j -> 0);($j || $j);($j #>"
                  + " '{o,n}');to_jsonb($a);to_jsonb($e);to_jsonb(s);jsonb_build_object('n', $i,"
                  + " 'o', $j);jsonb_build_array($b, $e, d);jsonb_strip_nulls($j)"
                  + CHOICES),
          entry('e', "($e)::text::mood;(ARRAY[$e, m])[1]" + ALTERNATIVES),
          entry(
              'i',
              "($i + $i);($i - $i * $i);($i / $i);($i % $i);abs($i);(- $i);($d - $d);length($s)"
                  + ";CAST($n AS INTEGER);($q)::bigint;mod($i, $i);($d - #d)"
                  + ";CAST(CAST($n AS DOUBLE PRECISION) / $i AS BIGINT)"
                  + ";($a)[id];cardinality($a);array_position($a, 2);(doc ->> 'i')::int"
                  + ALTERNATIVES),
          entry(
              'n',
              "($n + $n);($n - $n);($n * $n);($n * $i);($i - $n);($n - $n * $n);($n % $n);(-"
                  + " $n);abs($n);round($n);round($n, 1);round($n, -1);round($q, 2);trunc($n,"
                  + " 1);floor($n);ceil($q);CAST($n AS DECIMAL(9,1));($i)::numeric;coalesce($n,"
                  + " $i);sign($n);EXTRACT(YEAR FROM $d);EXTRACT(DOW FROM $t);EXTRACT(WEEK FROM"
                  + " $d);EXTRACT(SECOND FROM $t);EXTRACT(HOUR FROM ($t - $t));round(EXTRACT(EPOCH"
                  + " FROM ($t - $t)), 1)"
                  + ALTERNATIVES),
          entry(
              'q',
              "($n / $n);($n / $i);($i / $n);($n / $i * $n);($n + $n / 3);EXTRACT(EPOCH FROM $t)"),
          entry(
              'd',
              "($d + #i);($d - i);(i + $d);($d - 30);CAST($t AS DATE);($t)::date;coalesce(#d, d)"
                  + ALTERNATIVES),
          entry(
              't',
              "($t + $v);($t - $v);($d + $v);($v + $t);($t + ($t - $t));($d)::timestamp"
                  + ";coalesce($t, $d);date_trunc('month', $t);date_trunc('week', $t)"
                  + ";CAST($t AS TIMESTAMP(0));(($d)::date + CAST($t AS TIME))"
                  + ALTERNATIVES),
          entry(
              'v',
              "INTERVAL '1' MONTH;INTERVAL '7 days';INTERVAL '1 year 2 months 03:04:05.5'"
                  + ";INTERVAL '-90' MINUTE;'36 hours'::interval;#i * INTERVAL '1 day'"
                  + ";INTERVAL '1 month' * i;INTERVAL '1 02:30' DAY TO MINUTE"),
          entry(
              's',
              "upper($s);lower($s);($s || $s);($s || a);($s || $i);CAST(t + $v AS TEXT)"
                  + ";($s || $b);($s || #n);($s || #b);CAST(#n AS TEXT);(h || '.')"
                  + ";CAST($s AS VARCHAR(2));CAST(a * b AS TEXT);concat($s, b, f, d)"
                  + ";concat(#n, #b);($h || '.');substr($s, i % 4);substring($s, #i)"
                  + ";substr($s, abs(i) % 3, 2);CAST(CAST($n AS DOUBLE PRECISION) / 8000 AS TEXT)"
                  + ";($j ->> #k);jsonb_typeof($j);($e)::text;array_to_string($a, '-');($a)::text"
                  + ALTERNATIVES),
          entry(
              'h',
              "coalesce(h, $h);coalesce(g, $h);coalesce(w, $h);coalesce(e, $h);coalesce($h, h)"
                  + ";CASE WHEN f THEN $h ELSE h END;CASE WHEN f THEN g ELSE $h END;nullif(h, $h)"
                  + ";CAST($h AS VARCHAR);CAST($h AS CHAR(2));lower($h)"),
          entry(
              'b',
              "($n = $n);($n < $n);($i >= $n);(a + b - b = a);($n BETWEEN $n AND $n);($n IN ($n,"
                  + " $i));($d = $t);($t >= $d);($d < $t);($t = $t);($d BETWEEN $t AND $d);($t IN"
                  + " ($d, $t));($d IN (SELECT t FROM item));($t IN (SELECT d FROM item));(($d, $n)"
                  + " < ($t, $i));CASE $d WHEN $t THEN true ELSE false END;($t - $t > INTERVAL '1"
                  + " day');(t = '2024-02-29T00:00');(d >= '2024-02-29 10:00');(a > '0.1');(f ="
                  + " 'yes');($s LIKE #p);($s NOT ILIKE #p);($s LIKE #p ESCAPE '!');($s ILIKE $s ||"
                  + " '%');(t >= #d);(#d BETWEEN d AND t);(d = #t);(f = #b);(#d = #t);(#d <="
                  + " #d);(#b = #b);($q > a);(a / 3 * 3 = a);(h = 'ab ');(h IN ('ab', ''));(k *"
                  + " 4611686018427387904 > i);($s < $s);($b AND $b);(NOT $b OR $b);($n IS DISTINCT"
                  + " FROM $n);($i = ANY (($a)::int[]));($i < ALL (($a)::int[]));"
                  + "($a @> $a);($a && $a);($a = $a);($j"
                  + " @> $j);($j = $j);jsonb_exists($j, #k);($e < $e);($e = 'ok');($e BETWEEN 'ok'"
                  + " AND $e);($e IN ($e, 'glad'))"));

  private static final List<String> QUERIES =
      List.of(
          "SELECT id, $n AS x FROM item",
          "SELECT id, $q AS x FROM item",
          "SELECT id, $i AS x FROM item",
          "SELECT id, $d AS x, $t AS y FROM item",
          "SELECT id, $s AS x FROM item",
          "SELECT id, $b AS x FROM item",
          "SELECT id FROM item WHERE $b",
          "SELECT id, $a AS x, $e AS y FROM item",
          "SELECT id, $j AS x FROM item",
          "SELECT id, $e AS x FROM item ORDER BY x, id LIMIT 2",
          "SELECT min($e) AS x, max(m) AS y, array_agg($e ORDER BY id) AS z FROM item",
          "SELECT m, jsonb_agg($j ORDER BY id) AS x, array_agg(i ORDER BY id) AS y FROM item GROUP"
              + " BY m",
          "SELECT id, element / 2 AS x FROM item, unnest(list || #a) AS element",
          "SELECT id, $n * #r AS x, a - #r AS y, floor($i / #r) AS z FROM item",
          "SELECT id, a + #r > $n AS x, s || #r AS y, CAST(#r AS INTEGER) AS z FROM item",
          "SELECT id, right(s, #i % 4) AS x, left(s, i) AS y, lpad(s, i % 9, '*') AS z FROM item",
          "SELECT id, $h = $h AS x, $h < $h AS y, length($h) AS z FROM item",
          "SELECT id, h = w AS x, g = e AS y, w IN (SELECT g FROM item) AS z FROM item",
          "SELECT id, (SELECT o.a FROM item o WHERE o.id > item.id + 2 AND o.f) * 3 AS x FROM item",
          "SELECT id, round(sqrt(i + 7.0), 6) AS x, round(ln(abs($n)), 6) AS y FROM item",
          "SELECT item.d, sum(o.a) AS x FROM item, item o WHERE o.id < item.id GROUP BY item.id",
          "SELECT f, d, sum($n) AS x FROM item GROUP BY ROLLUP (f, d)",
          "SELECT coalesce(i, #n) AS x, (k + #i) / 2 AS y FROM item",
          "SELECT id, j ->> 'n' = '1.50' AS x, (SELECT j) ->> 'b' || $s AS y FROM item",
          "SELECT id, $n AS x FROM item ORDER BY x DESC, id LIMIT 2",
          "SELECT id FROM item ORDER BY f, d DESC, id FETCH FIRST 2 ROWS ONLY",
          "SELECT id, rank() OVER (ORDER BY $s) AS x, sum(a) OVER (ORDER BY i DESC) AS y FROM item",
          "SELECT string_agg(id::text, '' ORDER BY t, id) AS x, count(DISTINCT h) AS y FROM item",
          "SELECT o.id FROM item LEFT JOIN item o ON o.id = item.id + 2 ORDER BY o.id LIMIT 2",
          "SELECT * FROM (SELECT o.id FROM item o FULL JOIN item ON o.id = item.id + 2) AS x ORDER"
              + " BY id LIMIT 2",
          "SELECT id FROM item UNION SELECT i FROM item ORDER BY 1 DESC LIMIT 2",
          "SELECT id, h LIKE 'ab' AS x, h LIKE '%b_%' AS y, concat(h, g, $s) AS z FROM item",
          "SELECT id, format('%s|%s|%s', $s, h, f) AS x, octet_length(h) AS y FROM item",
          "SELECT id, CAST($n AS TEXT) AS x FROM item",
          "SELECT id, substr(concat($s), 1, i + 7) AS x, reverse($h) AS y, ascii(s) AS z FROM item",
          "SELECT id, k << abs(i) AS x, i >> 2 AS y, i & $i AS z FROM item",
          "SELECT id, CASE WHEN f THEN $q ELSE a END * 3 - a AS x FROM item",
          "SELECT id, coalesce(a / 7, b) * 7 - a AS x, floor(random()) AS y FROM item",
          "SELECT id, CAST($n AS DOUBLE PRECISION) * 1e304 * i > 0 AS x FROM item",
          "SELECT f, (SELECT $i) AS x, (SELECT max(a)) AS y FROM item GROUP BY (f, i, k)",
          "SELECT sum($q) AS x, avg(a / 7) AS y FROM item",
          "SELECT id, round(x * 3, 6) AS x FROM (SELECT id, a / 3 AS x FROM item) AS inside",
          "SELECT id, coalesce(i, #n) / 2 AS x FROM item",
          "SELECT f, sum($n) AS x, min($n) AS y, sum(k) / 4 AS z FROM item GROUP BY f",
          "SELECT avg($n) AS x, round(avg(a), 2) AS y, sum(a * i) - sum(b) AS z FROM item",
          "SELECT id, sum($n) OVER (ORDER BY id ROWS 1 PRECEDING) AS x FROM item",
          "SELECT x / 4 AS x, y + 1 AS y FROM (SELECT $n AS x, $d AS y FROM item) AS inside",
          "WITH w (x) AS (SELECT $n FROM item UNION SELECT $i FROM item) SELECT x * 0.1 AS x FROM"
              + " w",
          // Calcite translates these two before they are rewritten.
          "SELECT id, $n AS x, $t AS y, $b AS z FROM item ORDER BY id FETCH FIRST 3 ROWS ONLY",
          "SELECT item.id, l.x / 4 AS p, l.y + 1 AS q FROM item,"
              + " LATERAL (SELECT item.a * #n AS x, item.d AS y) AS l",
          "SELECT $d AS x FROM item UNION SELECT $t FROM item");
  private static final List<String> CHANGES =
      List.of(
          "UPDATE item SET a = $n, d = $t WHERE $b",
          "UPDATE item SET b = $q, t = $d WHERE id = 2",
          "UPDATE item SET (i, s) = ($n, $s), f = $b WHERE id < 3",
          "INSERT INTO item (id, a, k, t) SELECT id + 10, $n, $n, $t FROM item",
          "INSERT INTO item (id, a, b, i, d, t, s) VALUES (20, #n * #n, #n, #n, #t, #d, #s)",
          "INSERT INTO item (id, a, t) VALUES (1, #n, #t) ON CONFLICT (id) DO UPDATE"
              + " SET a = item.a / 3 + excluded.a * #n, d = excluded.t + INTERVAL '1' MONTH",
          "MERGE INTO item USING (SELECT #i % 4 + 4 AS k, #n AS x, #t AS y) AS v ON item.id = v.k"
              + " WHEN MATCHED THEN UPDATE SET a = item.a * v.x, d = v.y"
              + " WHEN NOT MATCHED THEN INSERT (id, a, t) VALUES (v.k, v.x, v.y)",
          "UPDATE item SET e = #n, w = #b, s = #r, i = #r, a = a * #r, b = b + #r",
          "UPDATE item SET e = CASE WHEN f THEN #n END, k = k * #r",
          "UPDATE item SET a = a - #n, b = b + #n, c = c - #n",
          "UPDATE item SET list = $a, doc = $j, m = $e WHERE id > 1",
          "DELETE FROM item WHERE $b");

  private final Random random;
  private final List<Object> parameters = new ArrayList<>();
  private boolean binds;

  TypedSqlGenerator(long seed) {
    random = new Random(seed);
  }

  /** The columns of a table, in parentheses. */
  String columns() {
    return ("(id INTEGER PRIMARY KEY, a %s, b %s, c %s, i %s, k BIGINT, d DATE, t %s, s %s,"
            + " f BOOLEAN, h CHAR(4), g CHAR(1), w VARCHAR(9), e TEXT, j JSON,"
            + " list INTEGER[], doc JSONB, m mood)")
        .formatted(
            pick("DECIMAL(10,2);NUMERIC(38,2);DECIMAL(6,1)"),
            pick("DECIMAL(19,4);DECIMAL(8,0);DECIMAL(9,3)"),
            pick("NUMERIC;DECIMAL(18,8);DECIMAL(12,6)"),
            pick("INTEGER;SMALLINT"),
            pick("TIMESTAMP;TIMESTAMP(3);TIMESTAMP(0)"),
            pick("TEXT;VARCHAR(8)"));
  }

  BoundSql row(int id) {
    String values =
        Stream.of(
                "#n",
                "#n",
                "#n",
                "#i",
                "#i",
                "#d",
                "#t",
                "#s",
                "#b",
                "#h",
                "#h::char(1)",
                "#h",
                "#h",
                DOCUMENT,
                "#a",
                "#j",
                "#e")
            .map(value -> random.nextInt(9) == 0 ? "NULL" : value)
            .collect(Collectors.joining(", "));
    return statement("INSERT INTO item VALUES (" + id + ", " + values + ")", random.nextBoolean());
  }

  BoundSql query() {
    return statement(QUERIES.get(random.nextInt(QUERIES.size())), random.nextBoolean());
  }

  BoundSql change() {
    return statement(CHANGES.get(random.nextInt(CHANGES.size())), random.nextBoolean());
  }

  /** Fills a template without parameters, for a view or trigger. */
  String text(String template) {
    return statement(template, false).sql();
  }

  private BoundSql statement(String template, boolean withParameters) {
    binds = withParameters;
    parameters.clear();
    return new BoundSql(fill(template, 1 + random.nextInt(3)), List.copyOf(parameters));
  }

  private String fill(String template, int depth) {
    return HOLE.matcher(template)
        .replaceAll(hole -> {
          char type = hole.group().charAt(1);
          return Matcher.quoteReplacement(
              hole.group().startsWith("#") ? constant(type) : expression(type, depth));
        });
  }

  private String expression(char type, int depth) {
    if (COLUMNS.containsKey(type) && (depth <= 0 || random.nextInt(5) == 0)) {
      if (random.nextInt(3) > 0) {
        return pick(COLUMNS.get(type));
      }
      // Without a cast, a bound date may be refused, as in "? - 30".
      return constant(type) + (binds && random.nextBoolean() ? CASTS.getOrDefault(type, "") : "");
    }
    return fill(pick(OPERATIONS.get(type)).replace("$_", "$" + type), depth - 1);
  }

  private String constant(char type) {
    Object value = value(type);
    String cast = CASTS_OF_TEXTS.getOrDefault(type, "");
    if (binds) {
      parameters.add(value);
      return "?" + cast;
    }
    return switch (type) {
      case 'r' -> "CAST(" + value + " AS DOUBLE PRECISION)";
      case 'd' -> "DATE '" + value + "'";
      case 't' -> "TIMESTAMP '" + value + "'";
      case 's', 'p', 'h', 'k', 'a', 'j', 'e' -> "'" + value + "'" + cast;
      default -> value.toString();
    };
  }

  private Object value(char type) {
    return switch (type) {
      case 'i' -> random.nextInt(40) - 9;
      case 'n' ->
          random.nextBoolean()
              ? new BigDecimal(pick("0.10;0.20;0.30;10.00;2.0;1.005;-2.5;0.05;19.99;1.15"))
              : BigDecimal.valueOf(random.nextInt(60_000) - 20_000, 1 + random.nextInt(4));
      case 'r' -> Double.valueOf(pick("0.1;0.3;2;2.5;-0.5;1.15;1.005;19.99"));
      case 'd' -> LocalDate.parse(pick("2024-01-31;2024-02-29;2024-03-01;2023-12-31;1999-01-03"));
      case 't' ->
          LocalDateTime.parse(
              value('d') + "T" + pick("00:00;00:00;10:00:00.12;23:59:59.9995;00:00:00.000001"));
      case 's' -> pick("Zoe;zoe;Ölmann;ИВАН;straße;a_b;a*b;[z];50%;ǅİ;");
      case 'h' -> pick("ab;ab ;ab     ; ab;; ");
      case 'p' -> pick("z%;Z__;öl%;%ан;a\\_b;a!_b;a*%;[z]%;%\\%;%;%e");
      case 'a' -> pick("{};{1};{1,2,3};{2,NULL,-4};{10,9,2}");
      case 'j' -> pick(DOCUMENTS);
      case 'k' -> pick("n;i;o;s;none");
      case 'e' -> pick("sad;ok;glad;10;9");
      default -> random.nextBoolean();
    };
  }

  private String pick(String choices) {
    String[] all = choices.split(";", -1);
    return all[random.nextInt(all.length)];
  }
}
