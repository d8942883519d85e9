package dev.lockstep.testkit.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.Reference;
import java.lang.reflect.Array;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The soak test neither freezes when it measures its own JVM, nor runs for ever if it freezes. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
final class WatchdogIT {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @TempDir private Path directory;

  /** Measures itself while it has so many classes that their histogram fits into no pipe. */
  static final class MeasuresItself {
    static void main(String[] arguments) throws Exception {
      List<Object> arrays = new ArrayList<>();
      for (Class<?> type : String.class.getInterfaces()) {
        for (Class<?> element : List.of(type, Object.class, String.class, Path.class, List.class)) {
          for (int dimensions = 1; dimensions < 255; dimensions++) {
            arrays.add(Array.newInstance(element, new int[dimensions]));
          }
        }
      }
      Path directory = Path.of(arguments[0]);
      new ResourceLevels(directory.resolve("resources.csv"))
          .sample("own", "client", ProcessHandle.current(), directory);
      Reference.reachabilityFence(arrays);
      System.exit(7);
    }
  }

  /** Starts a process, notes both ids, and never beats. */
  static final class Freezes {
    static void main(String[] arguments) throws Exception {
      Process child = new ProcessBuilder("tail", "-f", "/dev/null").start();
      Files.write(
          Path.of(arguments[0]), List.of("" + ProcessHandle.current().pid(), "" + child.pid()));
      new CountDownLatch(1).await();
    }
  }

  @Test
  void aJvmCanMeasureItself() throws Exception {
    Watchdog watchdog = new Watchdog(PATIENCE, Duration.ofSeconds(5), directory.resolve("stacks"));

    assertThat(watchdog.run(MeasuresItself.class, directory.toString())).isEqualTo(7);

    assertThat(directory.resolve("resources.csv")).content().contains("own live heap MiB");
    assertThat(directory.resolve("stacks")).doesNotExist();
  }

  @Test
  void aSilentProgramIsDumpedAndEndedWithItsProcesses() throws Exception {
    Path ids = directory.resolve("ids");
    Watchdog watchdog = new Watchdog(Duration.ofSeconds(5), PATIENCE, directory);

    assertThat(watchdog.run(Freezes.class, ids.toString())).isEqualTo(1);

    List<String> processes = Files.readAllLines(ids);
    assertThat(directory.resolve(processes.getFirst() + ".java"))
        .content()
        .contains("Freezes.main");
    for (String id : processes) {
      assertThat(directory.resolve(id + ".kernel")).isNotEmptyFile();
      // An orphan stays in the list of processes until it is reaped, but without a command.
      Soak.await(
          "the end of " + id,
          () -> ProcessHandle.of(Long.parseLong(id)).flatMap(p -> p.info().command()).isEmpty());
    }
  }
}
