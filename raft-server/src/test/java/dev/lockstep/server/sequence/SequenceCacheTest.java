package dev.lockstep.server.sequence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.NumberRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class SequenceCacheTest {
  private static final String LOG = "asks the log";

  private long term = 1;
  private long nanoTime;
  private final SequenceCache stock = new SequenceCache(led -> led == term, () -> nanoTime);
  private final List<Object> answers = new ArrayList<>();

  private void ask(String sequence, long count) {
    stock.take(sequence, count, range -> answers.add(range.first()), () -> answers.add(LOG));
  }

  private void fill(long count) {
    stock.fill(1, List.of(new NumberRange("s", 10, 5, count)));
  }

  @Test
  void whoAsksWhileNumbersAreExpectedGetsThemWhenTheyCome() {
    stock.expect();
    ask("s", 2);
    ask("other", 1);
    ask("s", 1);
    assertThat(answers).isEmpty();

    fill(4);

    assertThat(answers).containsExactly(10L, LOG, 20L);
    assertThat(stock.close()).containsExactly(new NumberRange("s", 25, 5, 1));
  }

  @Test
  void whoWaitsAsksTheLogIfNoneCome() {
    stock.expect();
    assertThat(stock.expect()).as("a second hold").isFalse();
    ask("s", 1);

    stock.close();

    assertThat(answers).containsExactly(LOG);
    assertThat(stock.expect()).isTrue();
  }

  @Test
  void numbersOfOneSequenceAreRemovedAndTheOthersStay() {
    stock.expect();
    stock.fill(1, List.of(new NumberRange("s", 10, 5, 2), new NumberRange("other", 1, 1, 2)));

    assertThat(stock.remove(Set.of("s", "unknown")))
        .containsExactly(new NumberRange("s", 10, 5, 2));
    ask("s", 1);
    ask("other", 1);

    assertThat(answers).containsExactly(LOG, 1L);
    assertThat(stock.close()).containsExactly(new NumberRange("other", 2, 1, 1));
  }

  @Test
  void nobodyGetsMoreThanIsLeft() {
    stock.expect();
    fill(2);

    ask("s", 3);
    ask("s", 2);
    ask("s", 1);

    assertThat(answers).containsExactly(LOG, 10L, LOG);
    assertThat(stock.close()).isEmpty();
  }

  @Test
  void nobodyGetsNumbersOfAFormerTermOrThoseThatWereGivenBack() {
    stock.expect();
    fill(2);

    term = 2;
    ask("s", 1);
    term = 1;
    stock.close();
    ask("s", 1);

    assertThat(answers).containsExactly(LOG, LOG);
  }

  @Test
  void onlyASequenceInUseGetsManyNumbers() {
    ask("s", 1);
    assertThat(stock.countFor("s")).isEqualTo(SequenceCache.BUSY_COUNT);
    assertThat(stock.countFor("other")).isEqualTo(SequenceCache.IDLE_COUNT);

    nanoTime += TimeUnit.MINUTES.toNanos(2);

    assertThat(stock.countFor("s")).isEqualTo(SequenceCache.IDLE_COUNT);
  }
}
