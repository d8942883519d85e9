package dev.lockstep.testkit;

import static org.awaitility.Awaitility.await;

import dev.lockstep.server.cli.Main;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

/** Loads the classes that the processes of these tests need, for {@link ClassArchive}. */
public final class ClusterRehearsal {
  private ClusterRehearsal() {}

  public static void main(String[] args) {
    int exitCode = 1;
    try {
      rehearse(Path.of(args[0]));
      exitCode = 0;
    } catch (Exception e) {
      System.err.println(e);
    } finally {
      Runtime.getRuntime().halt(exitCode);
    }
  }

  private static void rehearse(Path directory) throws Exception {
    List<Integer> ports = FreePorts.find(4);
    String members = "n1=127.0.0.1:%d:%d,n2=127.0.0.1:%d:%d".formatted(ports.toArray());
    for (String node : List.of("n1", "n2")) {
      String[] start = {
        "start",
        "--cluster=test",
        "--database=shop",
        "--members=" + members,
        "--node=" + node,
        "--data=" + directory.resolve(node),
        "--archive=" + directory.resolve("archive"),
        "--snapshot-entries=5",
        "--election-timeout-millis=3000"
      };
      new Thread(() -> Main.main(start)).start();
    }
    String address = "127.0.0.1:" + ports.get(1);
    String url = "jdbc:lockstep://" + address + "/shop" + SteadyWriters.PATIENT;
    try (Connection connection =
            await()
                .atMost(Duration.ofMinutes(3))
                .ignoreExceptions()
                .until(() -> DriverManager.getConnection(url), opened -> true);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t (id INTEGER PRIMARY KEY, n FLOAT DEFAULT random())");
      for (boolean autoCommit : List.of(true, false, true)) {
        connection.setAutoCommit(autoCommit);
        statement.execute("INSERT INTO t DEFAULT VALUES");
        statement.execute("UPDATE t SET n = n / 2 WHERE id = 1");
        statement.execute("SELECT count(*) FROM t WHERE id > 0");
      }
      statement.execute("CREATE DATABASE other");
    }
    Main.commandLine().execute("status", address);
  }
}
