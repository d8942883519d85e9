package dev.lockstep.sql.rows;

import dev.lockstep.sql.SqliteWriter;
import dev.lockstep.sql.StatementAnalyzer;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.LongStream;

/** A small database with many kinds of keys, and what statements touch in it. */
final class Shop implements AutoCloseable {
  private static final String SCHEMA =
      """
      CREATE TABLE product (id BIGINT PRIMARY KEY, stock INT CHECK (stock >= 0))
      CREATE TABLE person (id INTEGER PRIMARY KEY, mail TEXT UNIQUE COLLATE NOCASE, n, boss REFERENCES person)
      CREATE TABLE sale (id INTEGER PRIMARY KEY AUTOINCREMENT, note, buyer REFERENCES person (mail))
      CREATE TABLE line (sale INT REFERENCES sale ON DELETE CASCADE, n INT, product REFERENCES product, PRIMARY KEY (sale, n))
      CREATE TABLE tag (id INTEGER PRIMARY KEY, name UNIQUE)
      CREATE TABLE journal (note)
      CREATE TABLE refund (id INTEGER PRIMARY KEY, product)
      CREATE TRIGGER back AFTER INSERT ON refund BEGIN UPDATE product SET stock = stock + 1 WHERE id = new.product; END
      CREATE VIEW stocked AS SELECT 1 AS id, sum(stock) FROM product
      CREATE TABLE ticket (id BIGINT PRIMARY KEY DEFAULT (nextval('s')), note)
      CREATE TABLE team (id INT PRIMARY KEY, window INT, lead REFERENCES player ON DELETE SET NULL)
      CREATE TABLE player (id INT PRIMARY KEY, team REFERENCES team ON DELETE CASCADE)
      CREATE TABLE seat (id INTEGER PRIMARY KEY, note CHECK (note <> 0), CHECK ((id) < 2))
      CREATE TABLE extra (id INTEGER PRIMARY KEY REFERENCES product)
      CREATE TABLE size (cm REAL PRIMARY KEY)
      CREATE TABLE code (name TEXT NOT NULL DEFAULT 'a' UNIQUE)
      CREATE TABLE shelf (id INTEGER PRIMARY KEY, code TEXT UNIQUE, above REFERENCES shelf)
      CREATE INDEX shelf_above ON shelf (above)
      CREATE TABLE item (id INT PRIMARY KEY, sku TEXT NOT NULL DEFAULT 'a' UNIQUE, shelf INT REFERENCES shelf, place INT, state DEFAULT 1, n INT DEFAULT 0, UNIQUE (shelf, place))
      CREATE INDEX item_state ON item (state, n)
      CREATE TABLE sticker (shelf TEXT REFERENCES shelf (code), n)
      CREATE INDEX sticker_shelf ON sticker (shelf)
      CREATE TABLE login (id INT PRIMARY KEY, name TEXT, n INT DEFAULT 0)
      CREATE UNIQUE INDEX login_name ON login (name COLLATE NOCASE)
      CREATE INDEX login_exact ON login (name)
      CREATE TABLE part (id INTEGER PRIMARY KEY, item INT REFERENCES item ON DELETE CASCADE, n INT DEFAULT 0)
      CREATE INDEX part_item ON part (item)
      CREATE TABLE remark (id INT PRIMARY KEY, part INT REFERENCES part ON DELETE SET NULL)
      CREATE INDEX remark_part ON remark (part)
      CREATE TABLE loan (id INT PRIMARY KEY, card INT NOT NULL DEFAULT 7 REFERENCES card, rough REAL REFERENCES ticket)
      CREATE TABLE card (id INT PRIMARY KEY, number DECIMAL(20) UNIQUE, "current_date" UNIQUE)
      INSERT INTO card VALUES (1, '18446744073709551615', NULL)
      INSERT INTO shelf VALUES (1, 'a', NULL), (2, '1', 1), (3, '2', NULL), (4, NULL, NULL)
      INSERT INTO item VALUES (1, 'a', 1, 1, 1, 0), (2, '1', 1, 2, 2, 0), (3, '2', 2, 1, 'a', 0)
      INSERT INTO part VALUES (1, 1, 0), (2, 3, 0)
      INSERT INTO remark VALUES (1, 1), (2, 2)
      INSERT INTO sticker VALUES ('2', 0)
      INSERT INTO login VALUES (1, 'a', 0)
      INSERT INTO team VALUES (1, 0, NULL), (2, 0, NULL)
      INSERT INTO player VALUES (1, 1)
      UPDATE team SET lead = 1 WHERE id = 2
      INSERT INTO product VALUES (1, 1), (2, 5)
      INSERT INTO person VALUES (1, 'a', 0, NULL), (2, '1', 0, 1)
      INSERT INTO sale VALUES (1, 'x', NULL), (2, 'y', NULL)
      INSERT INTO tag VALUES (1, 2), (2, 'a')
      INSERT INTO line VALUES (1, 1, 1)
      """;

  private final SqliteWriter writer;
  private final StatementAnalyzer analyzer;

  Shop(Path directory) throws SQLException {
    writer = SqliteWriter.open(directory.resolve("shop.db"));
    for (String sql : SCHEMA.lines().toList()) {
      writer.execute(sql);
    }
    analyzer = StatementAnalyzer.open(directory.resolve("shop.db"));
  }

  RowAccess access(String sql) throws Exception {
    return analyzer.rowAccess(analyzer.analyze(sql).statements().get(0));
  }

  Footprint footprint(String sql, Object... parameters) throws Exception {
    return footprint(sql, List.<Object[]>of(parameters));
  }

  /** With what its lookup finds in the present state. */
  Footprint footprint(String sql, List<Object[]> rows) throws Exception {
    RowAccess access = access(sql);
    Footprint footprint =
        access.footprint(rows, false, table -> false, sequence -> LongStream.of(7, 8));
    KeyLookup lookup = access.lookup(rows, false, table -> false);
    if (lookup != null) {
      footprint.add(lookup.find(writer, rows));
    }
    return footprint;
  }

  /** What a client sees of the statement. */
  String run(String sql, Object... parameters) throws SQLException {
    PreparedStatement statement = writer.prepare(sql);
    for (int i = 0; i < parameters.length; i++) {
      statement.setObject(i + 1, parameters[i]);
    }
    try {
      if (!statement.execute()) {
        return writer.changes() + " changed";
      }
      StringJoiner values = new StringJoiner(" ");
      try (ResultSet rows = statement.getResultSet()) {
        while (rows.next()) {
          for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
            values.add(rows.getString(i));
          }
        }
      }
      return values.toString();
    } catch (SQLException e) {
      return e.getMessage();
    }
  }

  @Override
  public void close() throws SQLException {
    try (writer) {
      analyzer.close();
    }
  }
}
