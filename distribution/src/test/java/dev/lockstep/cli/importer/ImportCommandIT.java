package dev.lockstep.cli.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.importer.Importer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** What is imported, and what is said when it cannot be. */
final class ImportCommandIT {
  private static final List<String> SHOP =
      List.of(
          "PRAGMA foreign_keys = OFF",
          "CREATE TABLE track(id INTEGER PRIMARY KEY, album REFERENCES album, name TEXT,"
              + " upper AS (upper(name)))",
          "CREATE TABLE album(id INTEGER PRIMARY KEY, title TEXT, cover BLOB)",
          "INSERT INTO album VALUES (1, 'One; two', x'00ff'), (2, 'It''s', NULL)",
          "INSERT INTO track(id, album, name) VALUES (1, 2, 'a'), (2, 1, 'b -- no comment')",
          "CREATE INDEX track_album ON track(album)",
          "CREATE VIEW names AS SELECT name FROM track",
          "CREATE TRIGGER t AFTER INSERT ON track BEGIN UPDATE album SET title = title || '!'"
              + " WHERE id = new.album; END");

  @TempDir static Path shared;
  private static ImportCluster cluster;

  /** Of SQLite's kind, whose columns take any value, and keep fewer digits. */
  private static ImportCluster loose;

  @TempDir Path directory;

  @BeforeAll
  static void start() throws Exception {
    cluster = new ImportCluster(shared.resolve("cluster"));
    loose = new ImportCluster(shared.resolve("loose"), /* isStandardMode= */ false);
  }

  @AfterAll
  static void stop() {
    cluster.close();
    loose.close();
  }

  @Test
  void missingFileIsTold() {
    String[] node = {"--data=" + directory, "--cluster=c", "--node=n1", "--address=h:1:2"};

    assertThat(ImportCluster.run("import", "nowhere.db", node[0], node[1], node[2], node[3]).err())
        .isEqualTo("lockstep: there is no file nowhere.db" + System.lineSeparator());
    assertThat(ImportCluster.run("import", "nowhere.db", cluster.jdbcUrl()).err())
        .isEqualTo("lockstep: there is no file nowhere.db" + System.lineSeparator());
  }

  @Test
  void passwordComesFromAFile() throws Exception {
    Path file = Files.writeString(directory.resolve("p.sql"), "CREATE TABLE p(a);");
    Path password = directory.resolve("password.txt");
    String[] args = {
      "import", file.toString(), cluster.jdbcUrl(), "--user=ann", "--password-file=" + password
    };

    assertThat(ImportCluster.run(args).err()).contains("there is no file " + password);

    Files.writeString(password, "secret\n");
    // The cluster has no users yet, and lets in everybody.
    assertThat(ImportCluster.run(args).exitCode()).isZero();
  }

  @Test
  void urlInThePlaceOfTheFileIsNotRepeated() {
    ImportCluster.Run run =
        ImportCluster.run("import", cluster.jdbcUrl() + "?password=secret", "rows.csv");

    assertThat(run.err()).contains("the file comes first").doesNotContain("secret");
  }

  @Test
  void interruptedImportSaysHowFarItCame() throws Exception {
    Path file = directory.resolve("many.csv");
    Files.writeString(file, "n\n" + "1\n".repeat(12_000));
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE many (n INTEGER)");

      assertThatThrownBy(() ->
              Importer.importCsv(
                  file, "many", connection, (doing, how) -> Thread.currentThread().interrupt()))
          .hasMessageContaining("interrupted")
          .hasMessageContaining("the first ");

      Thread.interrupted();
    } finally {
      cluster.execute("DROP TABLE many");
    }
  }

  @Test
  void csvIsImportedWithQuotesAndItsErrorsHaveAPlace() throws Exception {
    cluster.execute(
        "CREATE TABLE c(id INTEGER PRIMARY KEY, name TEXT, price REAL CHECK (price >= 0))");
    Path file = directory.resolve("c.csv");
    Files.writeString(file, "id,name,price\r\n1,\"a, \"\"b\"\"\nc\",1.5\r\n2,,\n3,\"\",2\n");

    ImportCluster.Run run = ImportCluster.run("import", file.toString(), cluster.jdbcUrl());

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.out()).contains("3 rows were imported into c");
    assertThat(cluster.query("SELECT quote(name) || quote(price) FROM c ORDER BY id"))
        .isEqualTo("'a, \"b\"\nc'1.5|NULLNULL|''2.0");

    Files.writeString(file, "id,price\n4,1\n5,-1\n6,1\n");
    assertThat(ImportCluster.run("import", file.toString(), cluster.jdbcUrl()).err())
        .contains("c.csv:3:1: ", "CHECK constraint failed", "nothing was imported");
    Files.writeString(file, "id,price\n4,1\n5\n");
    assertThat(ImportCluster.run("import", file.toString(), cluster.jdbcUrl()).err())
        .contains("c.csv:3:1: 1 fields, where line 1 names 2");
    assertThat(cluster.query("SELECT count(*) FROM c")).isEqualTo("3");
    Files.writeString(file, "id,name\n7,\"open\n");
    assertThat(ImportCluster.run("import", file.toString(), cluster.jdbcUrl()).err())
        .contains("c.csv:2:3: the quote that begins here is not closed");
    cluster.execute("DROP TABLE c");
  }

  /** Spreadsheets write files in many ways, and say in some of them which it is. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      value = {
        "s.csv UTF-8 <BOM>id,name<LF>1,é<LF>",
        "s.csv UTF-16LE <BOM>id,name<LF>1,é<LF>",
        "s.csv UTF-16BE <BOM>id,name<LF>1,é<LF>",
        "s.csv UTF-8 ID,<SPACE>Name<SPACE><CR>1,é<CR>",
        "s.csv UTF-8 sep=;<LF>id;name<LF>1;é<LF>",
        "s.tsv UTF-8 id<TAB>name<LF>1<TAB>é<LF>",
        "s.csv UTF-8 id;name<LF>1;é<LF>",
        "s.csv UTF-8 id;name<LF>1;é<LF> --delimiter=;",
        "s.csv UTF-8 id<TAB>name<LF>1<TAB>é<LF> --delimiter=tab",
        "s.csv windows-1252 id,name<LF>1,é<LF> --encoding=windows-1252",
        "s.sql UTF-16LE <BOM>INSERT<SPACE>INTO<SPACE>s<SPACE>SELECT<SPACE>1,char(233);",
      })
  void textIsReadAsItWasSaved(ArgumentsAccessor arguments) throws Exception {
    String name = arguments.getString(0);
    String encoding = arguments.getString(1);
    String text = arguments.getString(2);
    String option = arguments.size() > 3 ? arguments.getString(3) : null;
    cluster.execute("CREATE TABLE s(id INTEGER PRIMARY KEY, name TEXT)");
    Path file = directory.resolve(name);
    String written =
        text.replace("<BOM>", "\uFEFF")
            .replace("<LF>", "\n")
            .replace("<CR>", "\r")
            .replace("<TAB>", "\t")
            .replace("<SPACE>", " ");
    Files.write(file, written.getBytes(encoding));

    ImportCluster.Run run =
        option == null
            ? ImportCluster.run("import", file.toString(), cluster.jdbcUrl())
            : ImportCluster.run("import", option, file.toString(), cluster.jdbcUrl());

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(cluster.query("SELECT id || name FROM s")).isEqualTo("1é");
    cluster.execute("DROP TABLE s");
  }

  @Test
  void textThatIsReadWronglyIsRefusedWithAdvice() throws Exception {
    cluster.execute("CREATE TABLE s(id INTEGER PRIMARY KEY, name TEXT)");
    Path file = directory.resolve("s.csv");
    Files.write(file, "id,name\n1,é\n".getBytes(StandardCharsets.ISO_8859_1));
    assertThat(ImportCluster.run("import", file.toString(), cluster.jdbcUrl()).err())
        .contains(
            "s.csv:2: this line is not in UTF-8; name its encoding, such as --encoding"
                + " windows-1252");
    assertThat(ImportCluster.run("import", file.toString(), cluster.jdbcUrl(), "--decimal=x").err())
        .contains("--decimal is '.' or ','");
    cluster.execute("DROP TABLE s");
  }

  @Test
  void valuesOfASpreadsheetGetTheirColumnsTypes() throws Exception {
    loose.execute(
        "CREATE TABLE v(id INTEGER PRIMARY KEY, price DECIMAL(10,2), born DATE, active BOOLEAN)");
    Path file = directory.resolve("v.csv");
    Files.writeString(
        file, "Prices;;;\nid;price;born;active\n1;1.234,56;31.12.2025;ja\n2;99,90;1.2.2026;nein\n");

    ImportCluster.Run run = ImportCluster.run("import", file.toString(), loose.jdbcUrl());

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.out()).contains("2 rows were imported into v (line 2 names the columns)");
    assertThat(loose.query("SELECT sum(price) FROM v WHERE born > '2025-12-30'"))
        .isEqualTo("1334.46");
    assertThat(loose.query("SELECT id FROM v WHERE active")).isEqualTo("1");

    Files.writeString(file, "id,price\n3,1\n4,$n/a\n");
    run = ImportCluster.run("import", file.toString(), loose.jdbcUrl());
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err())
        .contains("v.csv:3:3: '$n/a' for column price (DECIMAL(10,2)) is not a number");
    assertThat(loose.query("SELECT count(*) FROM v")).isEqualTo("2");
    run = ImportCluster.run("import", file.toString(), loose.jdbcUrl(), "--raw-values");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(loose.query("SELECT price FROM v WHERE id = 4")).isEqualTo("$n/a");
    loose.execute("DROP TABLE v");
  }

  @Test
  void numberWithMoreDigitsThanItsColumnKeepsIsRefusedBeforeAnyRow() throws Exception {
    loose.execute("CREATE TABLE n(price DECIMAL(30,20))");
    Path file = directory.resolve("n.csv");
    Files.writeString(file, "price\n" + "1\n".repeat(6_000) + "0.12345678901234567890\n");

    assertThat(ImportCluster.run("import", file.toString(), loose.jdbcUrl()).err())
        .contains("n.csv:6002:1: ", "has more digits than SQLite keeps", "--raw-values");
    assertThat(loose.query("SELECT count(*) FROM n")).isEqualTo("0");
    ImportCluster.Run run =
        ImportCluster.run("import", file.toString(), loose.jdbcUrl(), "--raw-values");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(loose.query("SELECT count(*) FROM n WHERE price < 1")).isEqualTo("1");
    loose.execute("DROP TABLE n");
  }

  @Test
  void importIntoATableWithRowsSaysWhereItCanGoOn() throws Exception {
    cluster.execute("CREATE TABLE r(n INTEGER CHECK (n < 9000))");
    Path file = directory.resolve("r.csv");
    StringBuilder text = new StringBuilder("n\n");
    for (int i = 0; i < 10_000; i++) {
      text.append(i).append('\n');
    }
    Files.writeString(file, text);

    assertThat(ImportCluster.run("import", file.toString(), cluster.jdbcUrl()).err())
        .contains(
            "r.csv:9002:1: ",
            "the first 5000 rows were imported, the others were not",
            "'lockstep import --from-line 5002' continues");

    ImportCluster.Run rest =
        ImportCluster.run(
            "import", file.toString(), cluster.jdbcUrl(), "--from-line=5002", "--to-line=9001");
    assertThat(rest.exitCode()).as(rest.err()).isZero();
    assertThat(cluster.query("SELECT count(*) || ' ' || count(DISTINCT n) FROM r"))
        .isEqualTo("9000 9000");
    cluster.execute("DROP TABLE r");
  }

  @Test
  void sqliteFileBecomesANewClusterUnlessItCannotBeReplicated() throws Exception {
    Path file = ImportCluster.database(directory.resolve("shop.db"), SHOP);
    Path data = directory.resolve("data");
    String[] node = {
      "--data=" + data, "--cluster=new", "--node=n1", "--address=127.0.0.1:7411:7401"
    };

    assertThat(found(file, node).out()).contains("data is node n1 of cluster new now");
    assertThat(data.resolve("node.properties")).exists();

    Path dangling =
        ImportCluster.database(
            directory.resolve("dangling.db"),
            List.of(SHOP.get(0), SHOP.get(1), SHOP.get(2), SHOP.get(4)));
    node[0] = "--data=" + directory.resolve("data2");
    assertThat(found(dangling, node).err())
        .contains(
            "rows that violate its foreign keys", "table track: 2 rows refer to rows of album");
    assertThat(directory.resolve("data2/shop")).doesNotExist();
    Path refused =
        ImportCluster.database(
            directory.resolve("refused.db"),
            List.of("CREATE TABLE x(a UNIQUE ON CONFLICT ROLLBACK)"));
    assertThat(found(refused, node).err())
        .contains("cannot be replicated as it is", "CREATE TABLE x(a UNIQUE ON CONFLICT ROLLBACK)");
  }

  private static ImportCluster.Run found(Path file, String[] node) {
    String[] args = new String[node.length + 2];
    args[0] = "import";
    args[1] = file.toString();
    System.arraycopy(node, 0, args, 2, node.length);
    return ImportCluster.run(args);
  }
}
