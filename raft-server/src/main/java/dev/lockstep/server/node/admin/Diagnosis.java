package dev.lockstep.server.node.admin;

import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.metrics.Measurements;
import dev.lockstep.server.metrics.MetricsCollector;
import dev.lockstep.server.metrics.RecentOutput;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.sql.file.EndedRights;
import dev.lockstep.sql.file.OldColumns;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.slf4j.LoggerFactory;

/** Collects diagnostic files about a node. They contain no user data or secrets. */
public final class Diagnosis {
  /**
   * The name of the diagnostic file that lists which ports of other nodes are reachable; see {@link
   * PeerPorts#report}.
   */
  public static final String REACH = "reach.txt";

  /**
   * The name of the diagnostic file that has a line for each recent command, with its log index and
   * the running digest of results.
   */
  private static final String DIGESTS = "digests.txt";

  /** The name of the diagnostic file that has a line for each of the {@link OldColumns}. */
  public static final String OLD_COLUMNS = "old-columns.txt";

  /**
   * The name of the diagnostic file that has a line for each of the {@link EndedRights}: its cause,
   * a tab, and the advice.
   */
  public static final String ENDED_RIGHTS = "ended-rights.txt";

  private interface Examination {
    List<String> lines(Connection connection) throws SQLException;
  }

  private Diagnosis() {}

  /** Fetches a node's diagnostic files, by file name. */
  public static Map<String, StringBuilder> ask(AdminClient client) throws IOException {
    Map<String, StringBuilder> files = new LinkedHashMap<>();
    client
        .ask(AdminResponse.StatusReport.class, new AdminRequest.Diagnose())
        .values()
        .forEach((name, part) ->
            files.computeIfAbsent(whole(name), file -> new StringBuilder()).append(part));
    return files;
  }

  /** Returns the file name for a chunk named {@code name#n}, by removing the chunk number. */
  private static String whole(String part) {
    int number = part.lastIndexOf('#');
    return number < 0 ? part : part.substring(0, number);
  }

  /**
   * Parses the digests of command results from a node's diagnostic files, keyed by log index.
   *
   * @throws IllegalArgumentException if a line is not an index and a digest
   */
  public static NavigableMap<Long, Digest> digestsIn(Map<String, StringBuilder> files) {
    NavigableMap<Long, Digest> digests = new TreeMap<>();
    for (String line :
        files.getOrDefault(DIGESTS, new StringBuilder()).toString().lines().toList()) {
      int blank = line.indexOf(' ');
      Digest digest = Digest.parse(line.substring(blank + 1));
      digests.put(Long.parseLong(line.substring(0, Math.max(0, blank))), digest);
    }
    return digests;
  }

  public static Map<String, String> of(
      NodeConfig config,
      List<Member> others,
      Map<String, String> status,
      Replica replica,
      Measurements measurements) {
    Map<String, String> files = new LinkedHashMap<>();
    StringBuilder values = new StringBuilder();
    status.forEach((name, value) -> values.append(name).append(": ").append(value).append('\n'));
    files.put("status.txt", values.toString());
    StringBuilder digests = new StringBuilder();
    replica
        .history()
        .digests()
        .forEach((index, digest) -> digests.append(index + " " + digest + "\n"));
    files.put(DIGESTS, digests.toString());
    // Secrets are masked by their toString().
    files.put("settings.txt", config.toString().replace(", ", ",\n  ") + "\n");
    files.put(REACH, PeerPorts.report(others));
    files.put(OLD_COLUMNS, examine(replica, OldColumns::conversions));
    files.put(ENDED_RIGHTS, examine(replica, Diagnosis::endedRights));
    files.put("threads.txt", threads());
    files.put("jvm.txt", machine());
    if (measurements instanceof MetricsCollector metrics) {
      files.put("metrics.txt", metrics.text());
    }
    files.put("log.txt", RecentOutput.text());
    return files;
  }

  private static List<String> endedRights(Connection connection) throws SQLException {
    return EndedRights.in(connection).stream()
        .map(note -> oneLine(note.cause()) + "\t" + oneLine(note.advice()))
        .toList();
  }

  private static String oneLine(String text) {
    return text.replaceAll("\\p{Cntrl}", " ");
  }

  private static String examine(Replica replica, Examination examination) {
    try (SqliteReader reader = SqliteReader.open(replica.currentFile())) {
      return String.join("\n", examination.lines(reader.connection()));
    } catch (SQLException | RuntimeException e) {
      // A damaged state must not cost the other files.
      LoggerFactory.getLogger(Diagnosis.class).warn("the schema cannot be examined", e);
      return "";
    }
  }

  private static String threads() {
    StringBuilder text = new StringBuilder();
    for (ThreadInfo thread :
        ManagementFactory.getThreadMXBean().dumpAllThreads(true, true, Integer.MAX_VALUE)) {
      text.append('"').append(thread.getThreadName()).append("\" ").append(thread.getThreadState());
      if (thread.getLockName() != null) {
        text.append(" on ").append(thread.getLockName());
      }
      if (thread.getLockOwnerName() != null) {
        text.append(" held by \"").append(thread.getLockOwnerName()).append('"');
      }
      text.append('\n');
      for (StackTraceElement frame : thread.getStackTrace()) {
        text.append("    at ").append(frame).append('\n');
      }
      text.append('\n');
    }
    return text.toString();
  }

  /** Describes the JVM and machine. Omits JVM arguments, which may contain passwords. */
  private static String machine() {
    Runtime runtime = Runtime.getRuntime();
    StringBuilder text = new StringBuilder();
    for (String name :
        new String[] {"java.vendor", "java.version", "java.vm.name", "os.name", "os.version"}) {
      text.append(name).append(": ").append(System.getProperty(name)).append('\n');
    }
    return text.append("processors: ")
        .append(runtime.availableProcessors())
        .append("\nheap used, committed, maximum: ")
        .append(runtime.totalMemory() - runtime.freeMemory())
        .append(", ")
        .append(runtime.totalMemory())
        .append(", ")
        .append(runtime.maxMemory())
        .append('\n')
        .toString();
  }
}
