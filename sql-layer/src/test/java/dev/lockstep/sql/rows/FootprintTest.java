package dev.lockstep.sql.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FootprintTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '#',
      textBlock =
          """
          UPDATE product SET stock = 0 WHERE id = 1 | UPDATE product SET stock = 0 WHERE id = 2 |
          UPDATE product SET stock = 0 WHERE id = 1 | SELECT p.stock FROM product p WHERE p.id='1' | product [1]
          UPDATE product SET stock = 0 WHERE id = 1 | INSERT INTO line VALUES (2, 1, 1) |
          UPDATE product SET stock = 0 WHERE id = 1 | SELECT sum(stock) FROM product | product
          UPDATE product SET stock = 0 | SELECT count(*) FROM sale |
          INSERT INTO line VALUES (2, 2, 1) | INSERT INTO line VALUES (2, 1, 1) |
          INSERT INTO journal VALUES (1) | INSERT INTO journal VALUES (1) |
          INSERT INTO tag (name) VALUES ('x') | INSERT INTO tag (name) VALUES ('y') |
          INSERT INTO ticket DEFAULT VALUES | SELECT note FROM ticket WHERE id = 8 | ticket [8]
          INSERT INTO ticket (note) VALUES (1), (2) | UPDATE ticket SET note = 1 WHERE id = 9 |
          INSERT INTO product VALUES (nextval('s'), 1) | INSERT INTO product VALUES (7, 1) | product [7]
          INSERT INTO product VALUES (nextval('s') + 1, 1) | INSERT INTO product VALUES (1, 1) | product
          UPDATE product SET stock = nextval('s') WHERE id = 1 | DELETE FROM product WHERE id = 2 |
          UPDATE product SET stock = 0 WHERE id IN (1, 2) | DELETE FROM product WHERE id IN (3, 4) |
          UPDATE product SET stock = 0 WHERE id IN (1, 2) | SELECT * FROM product WHERE id IN (2, 3) | product [2]
          DELETE FROM line WHERE sale = 1 AND n IN (1, 2) | DELETE FROM line WHERE sale = 2 AND n = 1 |
          INSERT INTO tag VALUES (3, NULL) | INSERT INTO tag (id) VALUES (4) |
          INSERT INTO tag (id) VALUES (3) | SELECT * FROM tag WHERE name IS NULL | tag
          DELETE FROM line WHERE sale = 1 AND n = 1 | UPDATE product SET stock = 0 WHERE id = 1 |
          DELETE FROM product WHERE id = 2 | INSERT INTO line (sale, n) VALUES (1, 2) |
          DELETE FROM product WHERE id = 1 | DELETE FROM line WHERE sale = 1 AND n = 1 | line (product) [1]
          DELETE FROM shelf WHERE id = 4 | DELETE FROM shelf WHERE id = 3 |
          DELETE FROM shelf WHERE id = 3 | DELETE FROM sticker WHERE shelf = '2' | sticker (shelf) [2]
          DELETE FROM sale WHERE id = 2 | SELECT * FROM line WHERE sale = 1 AND n = 1 |
          DELETE FROM sale WHERE id = 1 | SELECT * FROM line WHERE sale = 1 AND n = 1 | line [1, 1]
          DELETE FROM item WHERE id = 1 | SELECT * FROM remark WHERE id = 2 |
          DELETE FROM item WHERE id = 1 | SELECT * FROM remark WHERE id = 1 | remark [1]
          INSERT INTO part (item) VALUES (2) | UPDATE part SET n = 1 WHERE id = 2 |
          INSERT INTO part (item) VALUES (2) | INSERT INTO remark VALUES (3, 2) |
          INSERT INTO part (item) VALUES (2) | SELECT * FROM part WHERE id = 3 | part
          INSERT INTO part (item) VALUES (2) | DELETE FROM part WHERE id = 2 | part
          SELECT * FROM part p JOIN item i ON i.id = p.item WHERE p.id = 1 | UPDATE item SET n = 1 WHERE id = 2 |
          SELECT * FROM part p JOIN item i ON i.id = p.item WHERE p.id = 1 | UPDATE item SET n = 1 WHERE id = 1 | item [1]
          SELECT * FROM item i LEFT JOIN part p ON i.id = p.item LEFT JOIN remark r ON r.part = p.id WHERE i.sku = 'a' | DELETE FROM remark WHERE id = 2 |
          SELECT * FROM item i LEFT JOIN part p ON i.id = p.item LEFT JOIN remark r ON r.part = p.id WHERE i.sku = 'a' | DELETE FROM remark WHERE id = 1 | remark (part) [1]
          SELECT * FROM item, product WHERE item.id = 1 AND stock > n | UPDATE item SET n = 1 WHERE id = 2 |
          SELECT * FROM item, product WHERE item.id = 1 AND stock > n | UPDATE product SET stock = 1 WHERE id = 2 | product
          SELECT * FROM item i LEFT JOIN part p ON i.id = 1 WHERE p.n IS NULL | UPDATE item SET n = 1 WHERE id = 2 | item
          UPDATE item SET n = 1 WHERE id = 1 | SELECT * FROM item WHERE sku = '1' |
          UPDATE item SET n = 1 WHERE id = 1 | SELECT * FROM item WHERE sku = 'a' | item (sku) [a]
          UPDATE item SET sku = 'a', n = 1 WHERE id = 1 | UPDATE item SET sku = 'b', n = 1 WHERE id = 2 |
          UPDATE item SET sku = 'b' WHERE id = 1 | UPDATE item SET sku = 'a' WHERE id = 2 | item (sku) [a]
          UPDATE item SET sku = 'b' WHERE id = 1 | UPDATE item SET sku = 'b' WHERE id = 2 | item (sku) [b]
          UPDATE item SET sku = lower('b') WHERE id = 1 | SELECT * FROM item WHERE id = 2 | item
          UPDATE item SET place = 7 WHERE id = 1 | SELECT * FROM item WHERE shelf = 1 AND place = 7 | item (shelf, place) [1, 7]
          UPDATE tag SET name = 'a' WHERE id = 2 | DELETE FROM tag WHERE id = 1 |
          DELETE FROM item WHERE id = 1 | INSERT INTO item (id, sku) VALUES (9, 'z') |
          SELECT * FROM item WHERE shelf = 2 | UPDATE item SET n = 1 WHERE id = 1 |
          SELECT * FROM item WHERE shelf = 2 | UPDATE item SET shelf = 2 WHERE id = 2 | item (shelf) [2]
          SELECT * FROM item WHERE shelf = 2 | INSERT INTO item VALUES (9, 'z', 1, 9, 1, 0) |
          SELECT * FROM item WHERE state = 2 | INSERT INTO item (id, sku) VALUES (9, 'z') | item
          DELETE FROM item WHERE shelf = 1 | UPDATE item SET n = 1 WHERE shelf = 2 |
          DELETE FROM item WHERE shelf = 2 | SELECT * FROM item WHERE id = 3 | item [3]
          SELECT * FROM line WHERE product = 2 | DELETE FROM line WHERE sale = 1 AND n = 1 | line
          INSERT INTO item (id, sku) VALUES (8, 'a') ON CONFLICT (sku) DO UPDATE SET n = 1 | SELECT * FROM item WHERE id = 2 |
          INSERT INTO item (id, sku) VALUES (8, 'a') ON CONFLICT (sku) DO UPDATE SET n = 1 | SELECT * FROM item WHERE id = 1 | item [1]
          DELETE FROM team WHERE id = 1 | SELECT lead FROM team WHERE id = 2 | team
          UPDATE team SET window = 1 WHERE id = 1 AND window = 5 OR id = 2 | SELECT * FROM team WHERE id = 2 | team
          UPDATE team SET window = 1 WHERE id = 1 AND window = 5 | SELECT * FROM team WHERE id = 2 |
          INSERT INTO seat (note) VALUES (1) | INSERT INTO seat (note) VALUES (1) | seat
          INSERT INTO extra VALUES (NULL) | INSERT INTO extra VALUES (NULL) | extra
          INSERT INTO extra VALUES (1) | INSERT INTO extra VALUES (2) |
          INSERT INTO size VALUES (9007199254740993) | INSERT INTO size VALUES (9007199254740992) | size
          REPLACE INTO code VALUES (NULL) | INSERT INTO code VALUES ('a') | code
          INSERT INTO line VALUES (1, 1, 1) ON CONFLICT (sale, n) DO UPDATE SET product = 5 ON CONFLICT DO UPDATE SET product = 1 | INSERT INTO product VALUES (5, 1) | product
          REPLACE INTO loan VALUES (1, NULL, NULL) | INSERT INTO card (id) VALUES (7) | card
          INSERT INTO extra VALUES (NULL) | INSERT INTO product VALUES (7, 1) | product
          INSERT INTO loan VALUES (1, 1, 9007199254740993) | INSERT INTO ticket VALUES (9007199254740992, 1) | ticket
          DELETE FROM card WHERE id = 1 | INSERT INTO card VALUES (2, '18446744073709551615', NULL) | card (number) [1.8446744073709552E19]
          SELECT * FROM card WHERE current_date = '2020-01-01' | DELETE FROM card WHERE id = 1 | card
          SELECT * FROM product WHERE id = '000' | DELETE FROM product WHERE id = 0 | product [0]
          SELECT * FROM product WHERE stock BETWEEN 0 AND 9 AND 1 = id | UPDATE product SET stock = 0 WHERE id == 2 |
          SELECT * FROM part JOIN remark USING (id) WHERE part.id = 1 | DELETE FROM remark WHERE id = 2 |
          INSERT INTO tag (name) VALUES ('a') ON CONFLICT DO NOTHING | INSERT INTO tag (name) VALUES (2) ON CONFLICT DO NOTHING |
          INSERT INTO tag VALUES (1, 'x') ON CONFLICT (id) DO UPDATE SET name = excluded.name | SELECT * FROM tag WHERE name = 'a' |
          INSERT INTO tag VALUES (2, 'x') ON CONFLICT (id) DO UPDATE SET name = excluded.name | SELECT * FROM tag WHERE name = 'a' | tag (name) [a]
          SELECT last_insert_rowid() | SELECT count(*) FROM sale | the database
          """)
  void statementsMeetOnlyWhereTheyMust(String one, String other, String where) throws Exception {
    try (Shop shop = new Shop(directory)) {
      assertThat(shop.footprint(one).describeConflict(shop.footprint(other))).isEqualTo(where);
    }
  }

  @Test
  void changeOfALargeGroupClaimsItsTable() throws Exception {
    String change = "UPDATE sticker SET n = 1 WHERE shelf = 'a'";
    try (Shop shop = new Shop(directory)) {
      for (int i = 0; i < 64; i++) {
        shop.run("INSERT INTO sticker VALUES ('a', 0)");
      }
      assertThat(shop.footprint(change).isWide()).isFalse();

      shop.run("INSERT INTO sticker VALUES ('a', 0)");

      assertThat(shop.footprint(change).isWide()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT OR REPLACE INTO sale (note) VALUES (1)",
        "INSERT OR IGNORE INTO sale (note) VALUES (1)",
        "INSERT INTO sale (note) VALUES (1) ON CONFLICT DO UPDATE SET note = 2",
        "INSERT INTO sale (note) VALUES (1), (2)",
        "INSERT INTO sale (id) VALUES (7)",
        "INSERT INTO refund (product) VALUES (1)",
        "INSERT INTO product (stock) VALUES (1)"
      })
  void keyIsLeftToSqlite(String sql) throws Exception {
    try (Shop shop = new Shop(directory)) {
      assertThat(shop.access(sql).keyedInsert()).isNull();
    }
  }
}
