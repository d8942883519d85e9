package dev.lockstep.testkit.postgres;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;

/**
 * Generates functions in PL/pgSQL from a grammar. Each returns a trace of its variables. Only the
 * outermost operation of a statement can fail, because SQL leaves the order of evaluation open.
 */
final class RoutineGenerator {

  static final String SCHEMA =
      """
      CREATE TABLE t (id INT PRIMARY KEY, qty BIGINT CHECK (qty < 50), name TEXT)
      CREATE FUNCTION doubled(v bigint) RETURNS bigint STRICT LANGUAGE sql AS 'SELECT 2 * v'
      CREATE FUNCTION bumped(v bigint) RETURNS bigint LANGUAGE sql
        AS 'UPDATE t SET qty = qty + 7 WHERE id = v RETURNING qty'
      CREATE FUNCTION below(v bigint) RETURNS SETOF t LANGUAGE sql
        AS 'SELECT * FROM t WHERE id < v ORDER BY id'
      CREATE PROCEDURE moved(INOUT v bigint, step bigint = 1) LANGUAGE plpgsql AS $$ BEGIN
        UPDATE t SET name = v WHERE id = 1; v := v / step + 1; END $$
      """;

  static final String RESET =
      "DO $$ BEGIN DELETE FROM t; INSERT INTO t VALUES (1, 3, 'x'), (2, NULL, '12'), (4, 40, NULL);"
          + " END $$";

  private static final String STATE =
      "concat(a, '/', b, '/', c, '/', d, '/', s, '/', f, '/', l, FOUND)";

  /** Lines have a symbol and alternatives. The first line of a symbol must not recurse. */
  private static final String FOLDABLE =
      """
      N: a ¦ b ¦ a ¦ b ¦ c::bigint ¦ 0 ¦ 1 ¦ 2 ¦ 4 ¦ (-3) ¦ 30
      N: (#N + #N) ¦ (#N - #N) ¦ (#N % 9 * 2) ¦ (#N / 2) ¦ coalesce(#N, #N) ¦ nullif(#N, #N)
      N: (CASE WHEN #B THEN #N ELSE #N END) ¦ length(#T) ¦ l[#N] ¦ cardinality(l) ¦ doubled(#N)
      N: (SELECT qty FROM t WHERE id = #V) ¦ (SELECT count(*) FROM t WHERE id > #V)
      V: a ¦ b
      T: s ¦ 'x' ¦ '12' ¦ ''
      T: (s || #T) ¦ (#N)::text ¦ upper(#T) ¦ left(#T, 2) ¦ coalesce(s, #T) ¦ d::text
      B: f ¦ FOUND ¦ a < b ¦ a > 0 ¦ s IS NULL ¦ true
      B: #N < #N ¦ #N = #N ¦ (#B AND #B) ¦ (#B OR #B) ¦ NOT (#B) ¦ s = #T ¦ #V = ANY (l) ¦ d > #N
      B: EXISTS (SELECT 1 FROM t WHERE qty > #V)
      L: #S ¦ #S #S ¦ #S #S #S
      S: #V := #N; ¦ #V := #N; ¦ s := #T; ¦ f := #B; ¦ trace := trace || #X; ¦ d := d * 1.255 + #N;
      S: #V := #V / #N; ¦ c := #V * 9000; ¦ #V := s; ¦ #V := d; ¦ l := l || (#N % 9)::int;
      S: IF #B THEN #L END IF; ¦ IF #B THEN #L ELSIF #B THEN #L ELSE #L END IF;
      S: CASE #N WHEN 0, 1 THEN #L WHEN #N THEN #L ELSE #L END CASE; ¦ CASE WHEN #B THEN #L END CASE;
      S: IF #B THEN RETURN trace || #X; END IF; ¦ IF #N = 1 THEN RAISE #E; END IF;
      S: SELECT qty, name INTO #V, s FROM t WHERE id >= #N ORDER BY id;
      S: PERFORM 1 FROM t WHERE qty > #N; ¦ DECLARE a bigint := b + 1; BEGIN #L END;
      S: SELECT id INTO STRICT #V FROM t WHERE id > #N; ¦ ASSERT #B OR #B;
      E: 'bad %', a ¦ unique_violation ¦ SQLSTATE '22012' ¦ 'x' USING ERRCODE = 'AB001'
      """;

  private static final String PROCEDURAL =
      """
      S: INSERT INTO t VALUES (#N, #N, #T); ¦ DELETE FROM t WHERE id = #N;
      S: UPDATE t SET qty = qty + #V WHERE id >= #V; GET DIAGNOSTICS #V = ROW_COUNT;
      S: UPDATE t SET name = s WHERE id = #V RETURNING qty INTO #V; ¦ CALL moved(#V, step => #V);
      S: #V := coalesce(#V, bumped(#V), bumped(1)); ¦ f := a > 0 AND bumped(#V) > 5;
      S: SELECT * INTO r FROM below(#N); #V := r.qty; ¦ l[1] := #N;
      S: PERFORM * FROM below(#N); GET DIAGNOSTICS #V = ROW_COUNT;
      S: #H ¦ #H ¦ #H ¦ #H ¦ #H ¦ <<part>> BEGIN #L EXIT part WHEN #B; #L END;
      S: <<again>> FOR i IN #N % 3 .. #N % 4 LOOP #V := i; #J END LOOP;
      S: <<again>> FOR i IN REVERSE 4 .. 1 BY 2 LOOP #J i := 0; END LOOP;
      S: <<again>> WHILE #B AND turns < 4 LOOP turns := turns + 1; #J END LOOP;
      S: <<again>> FOREACH #V IN ARRAY l[1:3] LOOP #J END LOOP;
      S: <<again>> FOR r IN SELECT * FROM t WHERE id > #N ORDER BY id LOOP #J b := r.id; END LOOP;
      S: <<again>> FOR #V, s IN SELECT qty, name FROM below(#N) LOOP #J END LOOP;
      J: #L ¦ #S EXIT WHEN #B; #S ¦ #S CONTINUE WHEN #B; #S
      J: BEGIN #J EXCEPTION WHEN #C THEN #J END; ¦ FOR k IN 1 .. 2 LOOP #S #G again WHEN #B; END LOOP;
      G: EXIT ¦ CONTINUE
      H: BEGIN #L #L EXCEPTION WHEN #C THEN #R WHEN #C OR #C THEN #R END;
      C: OTHERS ¦ OTHERS ¦ data_exception ¦ unique_violation ¦ no_data_found ¦ SQLSTATE '23000'
      R: trace := trace || SQLSTATE || #X; ¦ trace := trace || SQLSTATE; #L ¦ #S RAISE;
      """;

  private static final Pattern SYMBOL = Pattern.compile("#([A-Z])");
  private static final int DEPTH_MAX = 6;

  private final Random random;
  private final Map<String, List<String>> leaves = new HashMap<>();
  private final Map<String, List<String>> rules = new HashMap<>();

  RoutineGenerator(long seed, boolean isFoldable) {
    random = new Random(seed);
    String grammar = "X: " + STATE + "\n" + FOLDABLE + (isFoldable ? "" : PROCEDURAL);
    for (String line : grammar.lines().toList()) {
      List<String> alternatives = List.of(line.substring("X: ".length()).split(" ¦ ", -1));
      leaves.putIfAbsent(line.substring(0, 1), alternatives);
      rules.computeIfAbsent(line.substring(0, 1), symbol -> new ArrayList<>()).addAll(alternatives);
    }
  }

  /** Returns the definition of {@code generated(a bigint, b bigint)}. */
  String function() {
    return expand(
        "CREATE OR REPLACE FUNCTION generated(a bigint, b bigint) RETURNS text LANGUAGE plpgsql AS"
            + " $$ DECLARE c smallint := 2; d numeric(5,2) := 1.5; s varchar(4) := '7'; f boolean;"
            + " l int[] := '{2,0}'; r record; turns int := 0; trace text := '';"
            + " BEGIN #L #S RETURN trace || #X; END $$",
        0);
  }

  private String expand(String template, int depth) {
    return SYMBOL
        .matcher(template)
        .replaceAll(symbol -> {
          List<String> choices = (depth < DEPTH_MAX ? rules : leaves).get(symbol.group(1));
          return expand(choices.get(random.nextInt(choices.size())), depth + 1);
        });
  }
}
