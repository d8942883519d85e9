package dev.lockstep.sql.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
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

  /** On rows that have several keys. They are apart, so that they meet often. */
  private static final List<String> BY_SEVERAL_KEYS =
      """
      SELECT * FROM item WHERE id = ?
      SELECT * FROM item WHERE sku = ?
      SELECT * FROM item WHERE sku = 1
      SELECT * FROM item WHERE shelf = ? AND place = ?
      SELECT * FROM item WHERE shelf = ?
      SELECT * FROM item WHERE state IN (?, ?)
      UPDATE item SET n = n + 1 WHERE id = ? RETURNING *
      UPDATE item SET n = n + 1 WHERE sku = ? RETURNING *
      UPDATE item SET n = n + 1 WHERE shelf = ? RETURNING *
      UPDATE item SET sku = ?, shelf = ?, state = ? WHERE id = ?
      UPDATE item SET sku = ? WHERE sku = ?
      UPDATE item SET sku = lower(?) WHERE id = ?
      UPDATE item SET place = ? WHERE id = ?
      UPDATE item SET shelf = ? WHERE shelf = ?
      UPDATE item SET state = state + 1 WHERE id = ?
      UPDATE item SET id = ? WHERE state = ?
      UPDATE item SET sku = ? WHERE n = 1
      DELETE FROM item WHERE id = ?
      DELETE FROM item WHERE shelf = ?
      INSERT INTO item VALUES (?, ?, ?, ?, ?, 0)
      INSERT INTO item (id, sku) VALUES (?, ?)
      INSERT INTO item (id, sku, state) VALUES (?, ?, 3) ON CONFLICT (sku) DO UPDATE SET state = 2
      INSERT OR IGNORE INTO item (id, sku, shelf, place) VALUES (?, ?, ?, ?)
      REPLACE INTO item VALUES (?, ?, ?, 1, 1, 7)
      SELECT * FROM shelf WHERE code = ?
      SELECT * FROM shelf WHERE above = ?
      UPDATE shelf SET code = ? WHERE id = ?
      UPDATE shelf SET id = ? WHERE code = ?
      UPDATE shelf SET above = ? WHERE id = ?
      DELETE FROM shelf WHERE id = ?
      DELETE FROM shelf WHERE code = ?
      REPLACE INTO shelf VALUES (?, ?, NULL)
      INSERT INTO shelf (code, above) VALUES (?, ?)
      SELECT * FROM sticker WHERE shelf = ?
      INSERT INTO sticker VALUES (?, 0)
      UPDATE sticker SET shelf = ? WHERE shelf = ?
      DELETE FROM sticker WHERE shelf = ?
      SELECT * FROM part WHERE id = ?
      INSERT INTO part (item) VALUES (?)
      INSERT INTO part VALUES (?, ?, 0)
      UPDATE part SET n = n + 1, item = ? WHERE id = ?
      DELETE FROM part WHERE id = ?
      SELECT * FROM remark WHERE id = ?
      INSERT INTO remark VALUES (?, ?)
      SELECT * FROM part p JOIN item i ON i.id = p.item WHERE p.id = ?
      SELECT * FROM item i JOIN part p ON i.id = p.item AND p.id = ? WHERE i.n >= 0
      SELECT * FROM item i LEFT JOIN part p ON i.id = p.item AND i.id = ? WHERE i.n >= 0
      SELECT * FROM item i LEFT JOIN part p ON i.id = p.item OR p.n = 0 WHERE i.id = ?
      SELECT * FROM item i LEFT JOIN part p ON i.id = p.item WHERE p.id = ?
      SELECT * FROM part p RIGHT JOIN item i ON i.id = p.item AND i.id = ? WHERE i.n >= 0
      SELECT * FROM item LEFT JOIN part p ON item.id = item LEFT OUTER JOIN remark ON part = p.id WHERE sku = ?
      SELECT * FROM item a, item b, shelf WHERE a.id = ? AND b.shelf = a.shelf AND b.place = ? AND shelf.id = b.shelf
      SELECT * FROM item JOIN shelf s ON s.code = item.place JOIN sticker k ON k.shelf = s.code WHERE item.id = ?
      SELECT * FROM item WHERE n BETWEEN 0 AND 9 AND ? == id
      SELECT * FROM item WHERE n BETWEEN 0 BETWEEN 0 AND 0 AND id = ?
      SELECT * FROM item LEFT JOIN part USING (id) WHERE id = ?
      SELECT * FROM remark JOIN part USING (id) JOIN item USING (n) WHERE remark.id = ?
      INSERT INTO item VALUES (?, ?, ?, 5, 1, 0) ON CONFLICT (id) DO UPDATE SET sku = excluded.sku, shelf = excluded.shelf
      INSERT INTO item (id, sku) VALUES (?, ?) ON CONFLICT DO UPDATE SET place = ?, state = ?
      INSERT INTO shelf (code) VALUES (?) ON CONFLICT (code) DO UPDATE SET above = ?
      INSERT INTO shelf VALUES (?, ?, NULL) ON CONFLICT DO UPDATE SET code = excluded.code
      SELECT * FROM shelf WHERE id = ?
      SELECT * FROM login WHERE id = ?
      INSERT INTO login VALUES (?, ?, 0) ON CONFLICT DO UPDATE SET n = n + 1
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

  private Call any(List<String> statements) {
    return withAnyValues(statements.get(random.nextInt(statements.size())));
  }

  private Call withAnyValues(String sql) {
    return new Call(
        sql,
        sql.chars()
            .filter(c -> c == '?')
            .mapToObj(c -> VALUES[random.nextInt(VALUES.length)])
            .toList());
  }

  @Test
  void statementSeesNothingOfOneWithAnotherFootprint() throws Exception {
    assertThat(compare(STATEMENTS, 90_000)).isGreaterThan(30_000);
  }

  @Test
  void statementSeesNothingOfOneThatHasOtherRowsByOtherKeys() throws Exception {
    assertThat(compare(BY_SEVERAL_KEYS, 90_000)).isGreaterThan(20_000);
  }

  /** Returns how many pairs were apart. The other one is a batch of two rows, or of one. */
  private int compare(List<String> statements, int pairs) throws Exception {
    int apart = 0;
    try (Shop shop = new Shop(directory)) {
      for (int i = 0; i < pairs; i++) {
        Call before = any(statements);
        Call own = any(statements);
        Call first = any(statements);
        List<Call> other = i % 4 == 0 ? List.of(first, withAnyValues(first.sql())) : List.of(first);
        if (!footprint(shop, before, List.of(own)).conflicts(footprint(shop, before, other))) {
          apart++;
          Call[] all =
              Stream.of(List.of(before), other, List.of(own))
                  .flatMap(List::stream)
                  .toArray(Call[]::new);
          assertThat(last(shop, all))
              .as("seed %d: %s, %s, %s", seed, before, other, own)
              .isEqualTo(last(shop, before, own));
        }
      }
    }
    return apart;
  }

  private static Footprint footprint(Shop shop, Call before, List<Call> batch) throws Exception {
    shop.run("BEGIN");
    before.runIn(shop);
    Footprint footprint =
        shop.footprint(
            batch.get(0).sql(), batch.stream().map(each -> each.values().toArray()).toList());
    shop.run("ROLLBACK");
    return footprint;
  }

  @Test
  void insertWithTheNextKeyDoesWhatSqliteDoes() throws Exception {
    int keyed = 0;
    try (Shop shop = new Shop(directory)) {
      for (int i = 0; i < 10_000; i++) {
        Call before = any(STATEMENTS);
        Call own = any(STATEMENTS);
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
