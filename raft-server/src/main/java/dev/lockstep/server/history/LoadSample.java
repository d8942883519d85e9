package dev.lockstep.server.history;

import java.util.ArrayList;
import java.util.List;

/**
 * The requests that all nodes together have answered in one interval.
 *
 * @param timeMillis the end of the interval, since 1970
 * @param lag how many log entries the slowest node was behind at the end
 */
public record LoadSample(long timeMillis, long durationMillis, long lag, List<Requests> requests) {
  private static final List<String> KINDS = List.of("read", "write", "step", "commit");

  /** The number and total duration of the requests of one kind. */
  public record Requests(String kind, long count, long micros) {}

  public LoadSample {
    requests = List.copyOf(requests);
  }

  static LoadSample between(Observation before, Observation after) {
    List<Requests> requests = new ArrayList<>();
    for (String kind : KINDS) {
      requests.add(
          new Requests(
              kind,
              after.growthSince(before, "requests." + kind + ".count"),
              after.growthSince(before, "requests." + kind + ".micros")));
    }
    return new LoadSample(
        after.timeMillis(), after.timeMillis() - before.timeMillis(), after.lag(), requests);
  }

  /** Returns the sample of this interval and the next one together. */
  LoadSample followedBy(LoadSample next) {
    List<Requests> sums = new ArrayList<>();
    for (int i = 0; i < requests.size(); i++) {
      Requests first = requests.get(i);
      Requests second = next.requests.get(i);
      sums.add(new Requests(first.kind, first.count + second.count, first.micros + second.micros));
    }
    return new LoadSample(next.timeMillis, durationMillis + next.durationMillis, next.lag, sums);
  }

  String encode() {
    StringBuilder text = new StringBuilder(timeMillis + " " + durationMillis + " " + lag);
    requests.forEach(each -> text.append(" " + each.kind + " " + each.count + " " + each.micros));
    return text.toString();
  }

  static LoadSample decode(String encoded) {
    String[] fields = encoded.split(" ", -1);
    List<Requests> requests = new ArrayList<>();
    for (int i = 3; i < fields.length; i += 3) {
      requests.add(
          new Requests(fields[i], Long.parseLong(fields[i + 1]), Long.parseLong(fields[i + 2])));
    }
    return new LoadSample(
        Long.parseLong(fields[0]), Long.parseLong(fields[1]), Long.parseLong(fields[2]), requests);
  }
}
