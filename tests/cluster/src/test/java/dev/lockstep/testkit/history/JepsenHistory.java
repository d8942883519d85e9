package dev.lockstep.testkit.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Formats a history as Jepsen's EDN operations, the input of Elle's list-append checker. */
public final class JepsenHistory {
  private record Event(long nanos, boolean invocation, ListTransaction transaction) {}

  private JepsenHistory() {}

  /** Returns an invocation and a completion for each transaction, in the order of time. */
  public static List<String> lines(List<ListTransaction> history) {
    List<Event> events = new ArrayList<>();
    for (ListTransaction transaction : history) {
      events.add(new Event(transaction.invokedNanos(), true, transaction));
      events.add(new Event(transaction.completedNanos(), false, transaction));
    }
    // At equal times invocations come first, so the output claims no order that was not observed.
    events.sort(Comparator.comparingLong(Event::nanos).thenComparing(event -> !event.invocation()));
    List<String> lines = new ArrayList<>();
    for (Event event : events) {
      String type = event.invocation() ? "invoke" : completion(event.transaction());
      String steps =
          event.transaction().steps().stream()
              .map(step -> format(step, type.equals("ok")))
              .collect(Collectors.joining(" "));
      // Each transaction is a process of its own, because Jepsen retires a process after :info.
      lines.add(
          "{:index %s, :time %s, :type :%s, :process %s, :f :txn, :value [%s]}"
              .formatted(
                  lines.size(),
                  event.nanos() - events.get(0).nanos(),
                  type,
                  event.transaction().number(),
                  steps));
    }
    return lines;
  }

  private static String completion(ListTransaction transaction) {
    return switch (transaction.outcome()) {
      case COMMITTED -> "ok";
      case ROLLED_BACK -> "fail";
      case UNKNOWN -> "info";
    };
  }

  private static String format(Micro step, boolean withResult) {
    if (step instanceof Micro.Append append) {
      return "[:append " + append.key() + " " + append.value() + "]";
    }
    String values = withResult ? ((Micro.Read) step).values().toString().replace(",", "") : "nil";
    return "[:r " + step.key() + " " + values + "]";
  }
}
