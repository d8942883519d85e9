package dev.lockstep.server.node.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.command.Digest;
import dev.lockstep.server.node.TestNodes;
import dev.lockstep.server.node.directory.RebuildMark;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.snapshot.StateCopy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RebuildTest {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir Path directory;

  private final List<String> events = new CopyOnWriteArrayList<>();
  private final BlockingQueue<Step> installations = new LinkedBlockingQueue<>();
  private final CountDownLatch closing = new CountDownLatch(1);
  private RebuildMark mark;
  private Rebuild rebuild;
  private volatile String loss;

  /** What an installation does besides removing the mark. */
  private interface Step {
    void run() throws IOException;
  }

  @BeforeEach
  void open() throws IOException {
    mark = new RebuildMark(directory.resolve("mark"));
    rebuild =
        new Rebuild(
            TestNodes.configs(directory, 3).get(0),
            () -> false,
            new Copies(),
            mark,
            new Installation());
  }

  @AfterEach
  void close() {
    rebuild.close();
  }

  private final class Copies implements Rebuild.Source {
    @Override
    public StateCopy receive() throws IOException {
      events.add("received for: " + mark.read());
      return new StateCopy(directory, new AppliedState(1, 1, 1, Digest.ZERO));
    }

    @Override
    public String progress() {
      return "";
    }

    @Override
    public void discard() {
      events.add("discarded");
    }

    @Override
    public void close() {
      closing.countDown();
    }
  }

  private final class Installation implements Rebuild.Installation {
    @Override
    public void install(StateCopy copy, String reason) throws IOException {
      Step step = nextStep();
      mark.remove();
      step.run();
    }

    @Override
    public Optional<String> loss() {
      return Optional.ofNullable(loss);
    }

    @Override
    public void rejoin(Runnable whenClosed) throws IOException {
      nextStep().run();
      whenClosed.run();
      events.add("rejoined");
      loss = null;
    }

    private Step nextStep() {
      try {
        return installations.poll(60, TimeUnit.SECONDS);
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }
  }

  @Test
  void aLostLogEndsTheReplacementOfTheStateAndSaysWhyItWaits() {
    installations.add(() -> {
      loss = "the log is missing";
      rebuild.begin(loss);
      throw new IOException("no majority");
    });
    rebuild.begin("the state is wrong");
    await().atMost(PATIENCE).until(() -> rebuild.obstacle().equals("no majority"));
    installations.add(() -> {});
    awaitEnd();

    assertThat(events).containsExactly("received for: the state is wrong", "rejoined", "discarded");
    assertThat(rebuild.last()).isEqualTo("the log is missing");
    assertThat(rebuild.obstacle()).isEmpty();
  }

  @Test
  void aLateComplaintAboutTheLostCopyDoesNotCondemnTheNewOne() {
    loss = "the log is missing";
    installations.add(() -> rebuild.begin(loss));
    installations.add(() -> {});
    rebuild.begin("the state is missing");
    awaitEnd();

    assertThat(events).containsExactly("rejoined", "discarded");
  }

  private void awaitEnd() {
    await().atMost(PATIENCE).until(() -> rebuild.progress().isEmpty());
  }

  @Test
  void aNewStateThatIsCondemnedBeforeItsInstallationEndsIsReplacedInItsTurn() {
    installations.add(() -> rebuild.begin("the second is wrong"));
    installations.add(() -> {});
    rebuild.begin("the first is wrong");
    awaitEnd();

    assertThat(events)
        .containsExactly(
            "received for: the first is wrong",
            "discarded",
            "received for: the second is wrong",
            "discarded");
    assertThat(rebuild.count()).isEqualTo(2);
    assertThat(rebuild.last()).isEqualTo("the second is wrong");
  }

  @Test
  void whatIsCondemnedOnTheWayIsReplacedOnce() {
    installations.add(() -> {
      rebuild.begin("still marked");
      mark.write("opened with the mark");
    });
    installations.add(() -> {});
    rebuild.begin("wrong");
    awaitEnd();

    assertThat(events).containsExactly("received for: wrong", "received for: wrong", "discarded");
    assertThat(rebuild.count()).isOne();
  }

  @Test
  void noMemoryIsTriedAgainToo() {
    installations.add(() -> {
      mark.write("still wrong");
      throw new OutOfMemoryError("for a test");
    });
    installations.add(() -> {});
    rebuild.begin("wrong");
    awaitEnd();

    assertThat(events).containsExactly("received for: wrong", "received for: wrong", "discarded");
  }

  @Test
  void aClosedOneReplacesNothingMore() {
    installations.add(() -> {});
    rebuild.begin("wrong");
    awaitEnd();
    rebuild.close();
    rebuild.begin("wrong again");

    assertThat(rebuild.progress()).isEmpty();
    assertThat(events).containsExactly("received for: wrong", "discarded");
    assertThat(closing.getCount()).isZero();
  }
}
