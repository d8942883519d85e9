package dev.lockstep.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Programs that were written against a released version still compile and link. The record holds
 * the API of all releases. {@code -Drenew=true} adds to it, but only if nothing in it is broken.
 */
final class ReleasedApiTest {
  private static final Path ROOT = Path.of("../..");
  private static final Path RECORD = Path.of("src/test/resources/released-api.txt");

  private static CompiledLibraries libraries;
  private static Set<String> documented;

  @BeforeAll
  static void readClasses() throws IOException {
    libraries = new CompiledLibraries(ROOT);
    documented = DocumentedClasses.find(ROOT, libraries);
  }

  @Test
  void recordedApiIsStillThere() throws IOException {
    assertThat(incompatibleChanges(readRecord())).isEmpty();
  }

  @Test
  void documentedApiIsRecorded() throws IOException {
    Map<String, ClassApi> record = readRecord();
    if (Boolean.getBoolean("renew") && incompatibleChanges(record).isEmpty()) {
      documented.forEach(name -> record.put(name, libraries.api(name)));
      writeRecord(record);
    }
    List<String> unrecorded = new ArrayList<>();
    for (String name : documented) {
      List<String> recorded = record.getOrDefault(name, new ClassApi()).declarations();
      libraries.api(name).declarations().stream()
          .filter(declaration -> !recorded.contains(declaration))
          .forEach(declaration -> unrecorded.add(name + ": " + declaration));
    }
    assertThat(unrecorded).as("new API, which -Drenew=true adds to %s", RECORD).isEmpty();
  }

  @Test
  void classesAreFoundByEachWayOfNamingThem() {
    assertThat(documented)
        .contains(
            "dev.lockstep.jdbc.RawConnection", // Its simple name is on a page.
            "dev.lockstep.jdbc.RawResult$Column", // A method of RawConnection leads to it.
            "dev.lockstep.kafka.LockstepSourceConnector", // Its full name is on a page.
            "dev.lockstep.protocol.ClientMessage$Hello") // An example imports it.
        .doesNotContain("dev.lockstep.server.lock.LockManager", "dev.lockstep.server.lock.Lock");
  }

  private static List<String> incompatibleChanges(Map<String, ClassApi> record) {
    List<String> changes = new ArrayList<>();
    record.forEach((name, released) -> {
      ClassApi present = libraries.api(name);
      released.lostIn(present).forEach(change -> changes.add(name + ": " + change));
      // The record has only some members of a class that is not documented.
      if (documented.contains(name)) {
        released.demandedBy(present).forEach(change -> changes.add(name + ": " + change));
      }
    });
    return changes;
  }

  private static Map<String, ClassApi> readRecord() throws IOException {
    Map<String, ClassApi> record = new TreeMap<>();
    ClassApi current = null;
    for (String line : Files.readAllLines(RECORD)) {
      if (line.startsWith(" ")) {
        current.add(line.strip());
      } else if (!line.startsWith("#")) {
        current = record.computeIfAbsent(line, name -> new ClassApi());
      }
    }
    return record;
  }

  private static void writeRecord(Map<String, ClassApi> record) throws IOException {
    StringBuilder text = new StringBuilder("# The API that ReleasedApiTest keeps compatible.\n");
    record.forEach((name, api) -> {
      text.append(name).append('\n');
      api.declarations().forEach(declaration -> text.append("  " + declaration + "\n"));
    });
    Files.writeString(RECORD, text);
  }
}
