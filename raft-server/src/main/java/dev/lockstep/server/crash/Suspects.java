package dev.lockstep.server.crash;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The suspects of all nodes' crashes, and the rule that judges them. Thread-safe.
 *
 * <p>A node that is killed under load always leaves suspects, so one crash proves nothing. Work is
 * fatal if it was running in three crashes and has not run to its end since. Two suffice if both
 * met the same request, with a text that neither process had ever finished.
 */
final class Suspects {
  /** Bounds the size of the status. */
  private static final int SUSPECTS_MAX = 128;

  private static final int CRASHES_FATAL = 3;
  private static final String OPEN_KEY = "crash.suspects";
  private static final String ACQUITTED_KEY = "crash.acquitted";
  private static final String SEPARATOR = "\t";

  /**
   * Says for each suspect whether it is acquitted. Acquitted ones are kept, so that another node's
   * report cannot bring them back. Guarded by {@code this}.
   */
  private final Map<Suspect, Boolean> all = new HashMap<>();

  /** The suspects that are not acquitted, by statement, oldest first. Replaced, never changed. */
  private volatile Map<Long, List<Suspect>> open = Map.of();

  boolean isEmpty() {
    return open.isEmpty();
  }

  boolean has(Work work) {
    List<Suspect> found = open.get(work.statement());
    return found != null && found.stream().anyMatch(suspect -> suspect.work().equals(work));
  }

  synchronized boolean isOpen(Suspect suspect) {
    return !all.getOrDefault(suspect, true);
  }

  /** Adds suspects. They count from the next {@link #review}. */
  synchronized void add(Collection<Suspect> found) {
    found.forEach(suspect -> all.putIfAbsent(suspect, false));
  }

  /** Adds what another node's status says. It counts from the next {@link #review}. */
  synchronized void merge(Map<String, String> status) {
    add(decode(status.getOrDefault(OPEN_KEY, "")));
    decode(status.getOrDefault(ACQUITTED_KEY, "")).forEach(suspect -> all.put(suspect, true));
  }

  /** Acquits the innocent suspects, and forgets the old ones. */
  synchronized void review(long nowMillis, Predicate<Suspect> innocent) {
    if (all.isEmpty()) {
      return;
    }
    all.keySet().removeIf(suspect -> suspect.isExpired(nowMillis));
    all.replaceAll((suspect, acquitted) -> acquitted || innocent.test(suspect));
    oldestFirst().limit(Math.max(0, all.size() - SUSPECTS_MAX)).toList().forEach(all::remove);
    open =
        oldestFirst()
            .filter(this::isOpen)
            .collect(Collectors.groupingBy(suspect -> suspect.work().statement()));
  }

  private Stream<Suspect> oldestFirst() {
    return all.keySet().stream().sorted(Comparator.comparingLong(Suspect::restartMillis));
  }

  /** Judges a request that is about to begin the given work. */
  Verdict judge(Work work, long request) {
    List<Suspect> found = open.get(work.statement());
    if (found == null) {
      return Verdict.CLEAR;
    }
    Verdict verdict = Verdict.CLEAR;
    for (List<Suspect> crashes : byRow(found)) {
      if (isFatal(crashes)) {
        return new Verdict(Verdict.Kind.FATAL, reason(crashes));
      }
      Suspect first = crashes.get(0);
      // The driver continues a lost result with a new request.
      boolean resent =
          (work.row() > 0 && work.row() <= first.work().row())
              || crashes.stream().anyMatch(suspect -> suspect.request() == request);
      if (resent && (crashes.size() == CRASHES_FATAL - 1 || !first.familiar())) {
        verdict = Verdict.DOUBTFUL;
      }
    }
    return verdict;
  }

  private static Collection<List<Suspect>> byRow(List<Suspect> ofStatement) {
    return ofStatement.stream().collect(Collectors.groupingBy(Suspect::work)).values();
  }

  private static boolean isFatal(List<Suspect> crashes) {
    return crashes.size() >= CRASHES_FATAL
        || (crashes.size() == CRASHES_FATAL - 1
            && crashes.stream().noneMatch(Suspect::familiar)
            && crashes.get(0).request() == crashes.get(1).request());
  }

  private static String reason(List<Suspect> crashes) {
    return "it was running in "
        + crashes.size()
        + " crashes of nodes ("
        + crashes.stream().map(Suspect::node).collect(Collectors.joining(", "))
        + "): "
        + crashes.get(0).name();
  }

  /** Returns the {@linkplain Verdict#reason reason} for each fatal statement. */
  List<String> fatal() {
    List<String> reasons = new ArrayList<>();
    for (List<Suspect> ofStatement : open.values()) {
      byRow(ofStatement).stream()
          .filter(Suspects::isFatal)
          .findFirst()
          .ifPresent(crashes -> reasons.add(reason(crashes)));
    }
    return reasons;
  }

  synchronized void describe(Map<String, String> status) {
    status.put("crash.refused", String.join(SEPARATOR, fatal()));
    status.put(OPEN_KEY, encode(this::isOpen));
    status.put(ACQUITTED_KEY, encode(all::get));
  }

  private String encode(Predicate<Suspect> wanted) {
    return oldestFirst().filter(wanted).map(Suspect::encode).collect(Collectors.joining(SEPARATOR));
  }

  private static List<Suspect> decode(String text) {
    return Stream.of(text.split(SEPARATOR)).flatMap(each -> Suspect.decode(each).stream()).toList();
  }
}
