package dev.lockstep.server.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/**
 * A leader that never hears of its successor, and the one voter that both of their majorities
 * share. Messages are late and out of order, clocks drift, and one of the leader's clocks fails.
 */
final class ReadLeasePropertyTest {
  private static final int MILLIS = 600;
  private static final double DRIFT_MAX = 0.15;

  enum Fault {
    NONE,
    MONOTONIC_CLOCK_STOPS,
    WALL_CLOCK_STOPS,
    WALL_CLOCK_GOES_BACK
  }

  private record Answer(ReadLease.HeartbeatRound question, int arrivesAt) {}

  private double monotonic;
  private double wall;

  @Property(tries = 2_000)
  void leaseIsOverBeforeTheSuccessorLeads(@ForAll long seed, @ForAll Fault fault) {
    Random random = new Random(seed);
    ReadLease lease = new ReadLease(() -> (long) (monotonic * 1e6), () -> (long) wall);
    double rate = rate(random);
    int votesAt = 1 + random.nextInt(MILLIS / 2);
    double leadsAt = votesAt + ReadLease.VOTE_DELAY_MILLIS / rate(random);
    int failsAt = random.nextInt(MILLIS / 2);
    List<Answer> answers = new ArrayList<>(List.of(new Answer(lease.beginRound(1), 0)));
    int lastHeld = -1;

    for (int now = 0; now < MILLIS; now++) {
      if (now + delay(random) <= votesAt) {
        answers.add(new Answer(lease.beginRound(1), now + delay(random)));
      }
      for (Answer answer : answers) {
        if (answer.arrivesAt() == now) {
          lease.confirm(answer.question());
        }
      }
      lastHeld = lease.holds(1) ? now : lastHeld;
      tick(rate, now < failsAt ? Fault.NONE : fault);
    }

    assertThat(lastHeld).isNotNegative().isLessThan((int) leadsAt);
  }

  private void tick(double rate, Fault fault) {
    monotonic += fault == Fault.MONOTONIC_CLOCK_STOPS ? 0 : rate;
    wall += fault == Fault.WALL_CLOCK_STOPS ? 0 : fault == Fault.WALL_CLOCK_GOES_BACK ? -1 : rate;
  }

  private static double rate(Random random) {
    return 1 + random.nextDouble(-DRIFT_MAX, DRIFT_MAX);
  }

  private static int delay(Random random) {
    return random.nextInt(random.nextBoolean() ? 2 : 200);
  }
}
