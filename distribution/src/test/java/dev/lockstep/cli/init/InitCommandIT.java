package dev.lockstep.cli.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.cli.Main;
import dev.lockstep.server.tls.NodeTls;
import dev.lockstep.server.tls.TlsFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The files that {@code lockstep init} writes. {@code InstallPageIT} runs a cluster from them. */
final class InitCommandIT {
  @TempDir private Path directory;

  @Test
  void archiveMayHaveASpaceInItsPath() throws IOException {
    CommandLine program =
        Main.commandLine(InitCommand.class).setOut(new PrintWriter(new StringWriter()));

    assertThat(program.execute("init", "db1", "--dir=" + file(""), "--archive=/mnt/my work"))
        .isZero();

    assertThat(settings("db1")).contains("archive = /mnt/my work");
    assertThat(Files.readAllLines(file("db1/lockstep.service")))
        .contains("ReadWritePaths=\"/mnt/my work\"");
  }

  @Test
  void eachMachineGetsSettingsAndAServiceButNotTheAuthoritysKey() throws IOException {
    String printed = init(0, "db1 DB2 db3:8400 --database club --archive /mnt/backup");

    assertThat(settings("db2"))
        .contains(
            "cluster = club",
            "database = club",
            "sql-mode = standard",
            "node = n2",
            "address = db2:7410:7400",
            "join = db1:7400,db2:7400,db3:8400",
            "archive = /mnt/backup")
        .noneMatch(line -> line.startsWith("members") || line.startsWith("bootstrap"));
    assertThat(printed)
        .contains("db1 founds the cluster")
        .containsPattern("lockstep backup db1:7400 @\\S+ --all first-backup");
    assertThat(contents().keySet()).filteredOn(path -> path.endsWith("node.founding")).hasSize(1);
    assertThat(file("db1/node.founding")).isEmptyFile();
    assertThat(Files.readAllLines(file("db2/lockstep.service")))
        .contains("ReadWritePaths=/mnt/backup");
    assertThat(contents().values()).containsOnlyOnce(Files.readString(file("ca.key")));
    assertThat(printed)
        .contains("jdbc:lockstep://db1:7400,db2:7400,db3:8400/club?sslrootcert=")
        .doesNotContain(Files.readString(file("admin-password")).strip());
  }

  @Test
  void shellNeedsOnlyTheLogin() throws IOException {
    assertThat(init(0, "db1")).containsPattern("sql db1:7400 @\\S+admin -f");

    assertThat(file("admin-sql")).hasSameTextualContentAs(file("admin"));
  }

  @Test
  void addedNodeNamesNoModeIfTheOthersDoNot() throws IOException {
    init(0, "db1 --collation und-x-icu");
    Path settings = file("db1/lockstep.properties");
    Files.writeString(settings, Files.readString(settings).replace("sql-mode = standard", ""));

    init(0, "--add db2");

    assertThat(settings("db2")).noneMatch(line -> line.contains("sql-mode"));
  }

  @Test
  void onlyTheOwnerCanReadSecrets() throws IOException {
    init(0, "db1");

    for (String name :
        List.of(
            "",
            "ca.key",
            "admin-password",
            "app-password",
            "migrations-password",
            "users.sql",
            "db1",
            "db1/node.key",
            "db1/admin-password")) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file(name))))
          .as(name)
          .endsWith("------");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "db1.example.com, db1.example.com, 2, db1.example.com",
    "admin, n1, 2, admin",
    "192.0.2.1, 192.0.2.1, 7, 192.0.2.1",
    "[2001:db8::1]:8400, n1, 7, 2001:db8:0:0:0:0:0:1"
  })
  void certificateIsForTheHost(String host, String node, int nameType, String name)
      throws Exception {
    init(0, host);
    init(0, "--renew");

    assertThat(certificate(node).getSubjectAlternativeNames())
        .containsExactly(List.of(nameType, name));
  }

  @ParameterizedTest
  @CsvSource({
    "db1, db1, 0.0.0.0",
    "192.0.2.1, 192.0.2.1, 192.0.2.1",
    "[2001:db8::1], n1, 2001:db8::1",
    "localhost, n1, localhost"
  })
  void nodeIsReachableWhateverItsNameMeansOnItsMachine(String host, String node, String bind)
      throws IOException {
    init(0, host);

    assertThat(settings(node))
        .contains("bind = " + bind, "node-bind = " + bind, "web-bind = " + bind)
        .noneMatch(line -> line.startsWith("http-bind"));
  }

  @Test
  void nodesOnOneMachineGetTheirOwnPortsAndDataAndNoService() throws IOException {
    init(0, "localhost 127.0.0.1");
    init(0, "--add localhost");

    assertThat(settings("n2"))
        .contains("data = " + file("n2/data"), "web-port = 7491", "http-port = 7481");
    assertThat(settings("n3")).contains("address = localhost:7412:7402");
    assertThat(file("n1/install.sh")).doesNotExist();
    assertThat(file("n1/data/node.properties")).as("the founder's directory").exists();
    assertThat(file("n2/data")).doesNotExist();
  }

  @Test
  void replacementJoinsTheOthersUnderANewName() throws IOException {
    init(0, "db1 db2 db3 --database club --sql-mode sqlite");
    assertThat(init(2, "--add db3")).contains("db3 has the node n3 already");
    Files.move(file("db3"), directory.resolve("removed"));
    Map<Path, String> before = contents();

    init(0, "--add db3");

    assertThat(settings("db3"))
        .contains("node = n4", "join = db1:7400,db2:7400", "database = club", "sql-mode = sqlite")
        .noneMatch(line -> line.startsWith("members"));
    assertThat(Credentials.readAuthority(file("")).hasSigned(certificate("db3"))).isTrue();
    assertThat(file("db1/node.founding")).hasContent("db3:7400");
    Map<Path, String> kept = new HashMap<>(before);
    kept.keySet().removeIf(path -> path.endsWith("node.founding"));
    assertThat(contents()).containsAllEntriesOf(kept);
  }

  @Test
  void renewalReplacesExpiredCertificatesAndNothingElse() throws Exception {
    createDaysAgo(100);
    assertThatThrownBy(() -> certificate("db1")).hasMessageContaining("expired");
    Map<Path, String> others = contents();
    others.remove(file("db1/node.crt"));

    init(0, "--renew --days 30");

    assertThat(certificate("db1").getNotAfter()).isBetween(inDays(29), inDays(31));
    assertThat(contents()).containsAllEntriesOf(others).hasSize(others.size() + 1);
  }

  @Test
  void certificateDoesNotOutliveItsAuthority() throws Exception {
    createDaysAgo(19 * 365);

    assertRefused(1, "--renew", "the authority expires at");
  }

  @Test
  void nothingIsOverwritten() throws IOException {
    init(0, "db1");
    Files.writeString(file("db3"), "notes");

    assertRefused(1, "db2", "exists already; give another --dir");
    assertRefused(1, "--add db2 db3", "db3 exists already");
  }

  @Test
  void failureHalfWayLeavesNothingBehind() {
    // The CA's files are already written when it refuses to sign for such a long validity.
    ClusterDirectory cluster =
        new ClusterDirectory(file(""), Instant.now(), Duration.ofDays(99_999));

    assertThatThrownBy(() -> create(cluster)).isInstanceOf(CertificateException.class);

    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void damagedFilesAreNamedAndNothingChanges() throws Exception {
    init(0, "db1 db2");

    Files.writeString(file("db2/node.crt"), "damaged");
    assertRefused(1, "--renew", "node.crt is not a certificate");
    CertificateAuthority other = CertificateAuthority.create("other", Instant.now());
    Files.writeString(file("db2/node.crt"), Pem.of(other.certificate()));
    assertRefused(1, "--renew", "node.crt is from another authority");
    Files.writeString(file("ca.key"), Pem.of(other.key()));
    assertRefused(1, "--add db3", "key does not belong to its certificate");
    Files.writeString(file("ca.key"), "damaged");
    assertRefused(1, "--add db3", "ca.key is not a private key");
    Files.delete(file("ca.key"));
    assertRefused(1, "--renew", "there is no file " + file("ca.key"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2 | --days 1                      | name the machines
          2 | db1 db1:8400                  | db1 has the node n1 already
          2 | db1 localhost                 | only one is a loopback address
          2 | localhost localhost:7410      | another node has one of them
          2 | db_1                          | neither an IP address nor a host name
          2 | ..                            | neither an IP address nor a host name
          2 | 192.0.2.256                   | neither an IP address nor a host name
          2 | db1:7410:7400                 | neither an IP address nor a host name
          2 | root@db1                      | without a user or path
          2 | 0.0.0.0                       | nobody reaches a node
          2 | db1:65500                     | from 1024 to 65445
          2 | db1:x                         | port
          2 | db1 --days 0                  | --days
          2 | db1 --database a.b            | database name
          2 | db1 --archive backup          | an absolute path
          2 | db1 --archive /home/backup    | the service cannot see
          2 | db1 --archive ftp://backup    | not a known store
          2 | --renew db1                   | takes no host
          2 | --add db4 --database club     | only for a new cluster
          1 | --add db4                     | give the --dir
          """)
  void wrongArgumentsAreRefused(int exitCode, String arguments, String message) throws IOException {
    assertRefused(exitCode, arguments, message);
  }

  private void assertRefused(int exitCode, String arguments, String message) throws IOException {
    Map<Path, String> before = contents();
    assertThat(init(exitCode, arguments))
        .startsWith("lockstep: ")
        .contains(message)
        .hasLineCount(1);
    assertThat(contents()).isEqualTo(before);
  }

  private String init(int exitCode, String arguments) {
    List<String> words = new ArrayList<>(List.of("init", "--dir=" + file("")));
    words.addAll(List.of(arguments.split(" ")));
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    CommandLine program = Main.commandLine(InitCommand.class).setOut(writer).setErr(writer);
    assertThat(program.execute(words.toArray(String[]::new))).as("%s", output).isEqualTo(exitCode);
    return output.toString();
  }

  private void createDaysAgo(int days) throws Exception {
    create(new ClusterDirectory(file(""), inDays(-days), Duration.ofDays(1)));
  }

  private static void create(ClusterDirectory cluster) throws Exception {
    cluster.create(new SharedSettings("shop", "shop", "standard", "C", ""), List.of("db1"));
  }

  private static Instant inDays(int days) {
    return Instant.now().plus(Duration.ofDays(days));
  }

  /** Reads a certificate as its node does, which checks it against its key and its authority. */
  private X509Certificate certificate(String node) throws IOException {
    return NodeTls.open(
            new TlsFiles(
                file(node + "/node.crt"), file(node + "/node.key"), file(node + "/ca.crt")))
        .certificate();
  }

  private List<String> settings(String node) throws IOException {
    return Files.readAllLines(file(node + "/lockstep.properties"));
  }

  private Path file(String name) {
    return directory.resolve("cluster").resolve(name);
  }

  private Map<Path, String> contents() throws IOException {
    Map<Path, String> contents = new TreeMap<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.toList()) {
        contents.put(file, Files.isDirectory(file) ? "" : Files.readString(file));
      }
    }
    return contents;
  }
}
