import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Compares what writers were told with the table {@code entry}. Each write stores parts 1 and 2 of
 * its own token, so the rows show whether it is missing, repeated or incomplete. Thread-safe.
 */
final class Tokens {
  private static final List<Integer> PARTS = List.of(1, 2);
  private static final int FAULTS_SHOWN_MAX = 10;

  private final AtomicLong last = new AtomicLong();

  /** The parts that must be stored for each write that has ended. */
  private final Map<String, List<Integer>> expected = new ConcurrentHashMap<>();

  String next(String writer) {
    return writer + "-" + last.incrementAndGet();
  }

  void acknowledged(String token) {
    expected.put(token, PARTS);
  }

  void rolledBack(String token) {
    expected.put(token, List.of());
  }

  /** Returns the tokens of all writes that have been acknowledged so far. */
  Set<String> allAcknowledged() {
    return expected.keySet().stream()
        .filter(token -> !expected.get(token).isEmpty())
        .collect(Collectors.toSet());
  }

  /** Throws unless exactly these writes are stored. The writers must have ended. */
  void checkOnly(Connection connection, Set<String> acknowledged) throws SQLException {
    Map<String, List<Integer>> wanted = new HashMap<>();
    for (String token : expected.keySet()) {
      wanted.put(token, acknowledged.contains(token) ? PARTS : List.of());
    }
    compare(connection, wanted);
  }

  /** Returns a summary, or throws. May run beside writers, since it takes the outcomes first. */
  String check(Connection connection) throws SQLException {
    Map<String, List<Integer>> ended = Map.copyOf(expected);
    compare(connection, ended);
    long conflicts = ended.values().stream().filter(List::isEmpty).count();
    return "%d writes stored once, %d conflicts not stored"
        .formatted(ended.size() - conflicts, conflicts);
  }

  private static void compare(Connection connection, Map<String, List<Integer>> wanted)
      throws SQLException {
    Map<String, List<Integer>> stored = new HashMap<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT token, part FROM entry ORDER BY part")) {
      while (rows.next()) {
        stored.computeIfAbsent(rows.getString(1), token -> new ArrayList<>()).add(rows.getInt(2));
      }
    }
    List<String> faults = new ArrayList<>();
    wanted.forEach((token, parts) -> {
      List<Integer> found = stored.getOrDefault(token, List.of());
      if (!found.equals(parts)) {
        faults.add(token + " has the parts " + found + " instead of " + parts);
      }
    });
    if (!faults.isEmpty()) {
      throw new AssertionError(
          faults.size() + " wrong writes: " + faults.stream().limit(FAULTS_SHOWN_MAX).toList());
    }
  }
}
