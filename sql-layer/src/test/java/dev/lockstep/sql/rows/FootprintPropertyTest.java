package dev.lockstep.sql.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SQLite is the judge of footprints, and of INSERTs that are given their keys. */
final class FootprintPropertyTest {
  private static final List<String> STATEMENTS =
      """
      SELECT stock FROM product WHERE id = ?
      SELECT p.stock FROM main.product p WHERE (p."ID" = ? AND stock > 0) LIMIT 1
      SELECT stock FROM product WHERE id = ? OR id = ?
      SELECT stock FROM product WHERE id = ? + 1
      SELECT stock FROM product WHERE NOT id = ?
      SELECT stock FROM product WHERE stock BETWEEN 0 AND id = ?
      SELECT rowid FROM product WHERE id = ?
      SELECT b.stock FROM product a, product b WHERE a.id = ?
      SELECT * FROM stocked WHERE id = ?
      SELECT * FROM person WHERE mail = ?
      SELECT * FROM person WHERE id = ?
      SELECT * FROM line WHERE sale = ?
      SELECT * FROM line WHERE n = ? AND sale = ?
      SELECT * FROM sale WHERE id = 3
      SELECT * FROM tag WHERE name = ?
      SELECT count(*) FROM journal
      SELECT stock FROM product WHERE id IN (?, ?)
      SELECT stock FROM product WHERE id NOT IN (?, ?)
      SELECT stock FROM product WHERE id IN (?, ?) = 0
      SELECT stock FROM product WHERE id IN (?, stock)
      SELECT stock FROM product WHERE id IN ()
      SELECT * FROM line WHERE n IN (?, 1) AND sale = ?
      UPDATE person SET n = n + 1 WHERE mail IN (?, ?) RETURNING n
      DELETE FROM tag WHERE id IN (?, ?)
      UPDATE product SET stock = stock - 1 WHERE id = ?
      UPDATE product SET stock = (SELECT max(stock) FROM product) WHERE id = ? RETURNING stock
      UPDATE product SET id = ? WHERE id = ?
      UPDATE person SET n = n + 1 WHERE id = ? RETURNING n
      UPDATE person SET n = n + 1, boss = ? WHERE mail = ?
      UPDATE person SET (n, mail) = (7, ?) WHERE id = ?
      UPDATE line SET product = ? WHERE sale = 1 AND n = 1
      DELETE FROM product WHERE id = ?
      DELETE FROM person WHERE id = ?
      DELETE FROM sale WHERE id = ?
      DELETE FROM tag WHERE id = ?
      DELETE FROM line WHERE sale = ? AND n = ?
      INSERT INTO product VALUES (?, 1), (?, 1)
      INSERT INTO product VALUES (?, 1) ON CONFLICT (id) DO UPDATE SET stock = stock + 1
      INSERT INTO product VALUES (?, 1) ON CONFLICT DO UPDATE SET id = id + 1
      REPLACE INTO sale VALUES (?, 'z', NULL)
      INSERT OR REPLACE INTO tag VALUES (?, ?)
      INSERT INTO tag VALUES (?, ?)
      INSERT INTO tag VALUES (NULL, ?) RETURNING id
      INSERT INTO person (mail, boss) VALUES (?, ?)
      INSERT INTO sale (note, buyer) VALUES (lower(?), ?) RETURNING id, ?
      INSERT INTO sale (note, id, buyer) VALUES (?, NULL, ?)
      INSERT INTO line VALUES (?, ?, ?)
      INSERT INTO journal VALUES (?)
      INSERT INTO journal VALUES (?) RETURNING note
      INSERT INTO sale DEFAULT VALUES RETURNING id
      INSERT INTO tag DEFAULT VALUES
      INSERT INTO refund (product) VALUES (?)
      INSERT INTO tag (id) VALUES (?)
      INSERT INTO line (sale, n) VALUES (?, ?)
      SELECT * FROM team WHERE id = ?
      UPDATE team SET window = 1 WHERE id = ? AND window = 5 OR id = 2
      DELETE FROM team WHERE id = ?
      INSERT INTO seat (note) VALUES (1)
      INSERT INTO extra VALUES (?)
      INSERT OR REPLACE INTO code VALUES (?)
      INSERT INTO code VALUES (?)
      """
          .lines()
          .toList();

  private static final Object[] VALUES = {1L, 1L, 2L, 3L, 4L, 1.0, "1", " 2.0", "a", "A", null};

  @TempDir Path directory;
  private final long seed = Long.getLong("lockstep.generator.seed", 1);
  private final Random random = new Random(seed);

  private record Call(String sql, List<Object> values) {
    String runIn(Shop shop) throws SQLException {
      return shop.run(sql, values.toArray());
    }
  }

  private Call any() {
    String sql = STATEMENTS.get(random.nextInt(STATEMENTS.size()));
    return new Call(
        sql,
        sql.chars()
            .filter(c -> c == '?')
            .mapToObj(c -> VALUES[random.nextInt(VALUES.length)])
            .toList());
  }

  @Test
  void statementSeesNothingOfOneWithAnotherFootprint() throws Exception {
    int apart = 0;
    try (Shop shop = new Shop(directory)) {
      for (int i = 0; i < 90_000; i++) {
        Call before = any();
        Call other = any();
        Call own = any();
        if (!shop.footprint(own.sql(), own.values().toArray())
            .conflicts(shop.footprint(other.sql(), other.values().toArray()))) {
          apart++;
          assertThat(last(shop, before, other, own))
              .as("seed %d: %s, %s, %s", seed, before, other, own)
              .isEqualTo(last(shop, before, own));
        }
      }
    }
    assertThat(apart).isGreaterThan(30_000);
  }

  @Test
  void insertWithTheNextKeyDoesWhatSqliteDoes() throws Exception {
    int keyed = 0;
    try (Shop shop = new Shop(directory)) {
      for (int i = 0; i < 10_000; i++) {
        Call before = any();
        Call own = any();
        KeyedInsert insert = shop.access(own.sql()).keyedInsert();
        if (insert == null) {
          continue;
        }
        keyed++;
        long next =
            Long.parseLong(last(shop, before, new Call(insert.greatestKey(), List.of()))) + 1;
        Call all = new Call("SELECT * FROM " + insert.table(), List.of());
        for (Call same :
            List.of(
                withKey(insert, insert.exact(), own, next),
                withKey(insert, insert.atLeast(), own, next - i % 2))) {
          assertThat(last(shop, before, same) + last(shop, before, same, all))
              .as("seed %d: %s, %s", seed, before, same)
              .isEqualTo(last(shop, before, own) + last(shop, before, own, all));
        }
      }
    }
    assertThat(keyed).isGreaterThan(500);
  }

  private static Call withKey(KeyedInsert insert, String sql, Call call, long key) {
    return new Call(
        sql,
        Arrays.asList(insert.withKeys(List.<Object[]>of(call.values().toArray()), key).get(0)));
  }

  /** What the last of them shows; all are undone. */
  private static String last(Shop shop, Call... calls) throws SQLException {
    String seen = shop.run("BEGIN");
    for (Call call : calls) {
      seen = call.runIn(shop);
    }
    shop.run("ROLLBACK");
    return seen;
  }
}
