package dev.lockstep.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Programs that were compiled against a released version still find its classes and members. */
final class ReleasedApiTest {
  private static List<Arguments> releasedClasses() throws IOException {
    List<Arguments> classes = new ArrayList<>();
    List<String> members = new ArrayList<>();
    for (String line : Files.readAllLines(Path.of("src/test/resources/released-api.txt"))) {
      if (line.startsWith(" ")) {
        members.add(line);
      } else if (!line.startsWith("#")) {
        members = new ArrayList<>();
        classes.add(Arguments.of(line, members));
      }
    }
    return classes;
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("releasedClasses")
  void classIsStillPublicWithAllItsMembers(String name, List<String> members) {
    URL file = getClass().getResource("/" + name.replace('.', '/') + ".class");
    assertThat(file).as(name).isNotNull();
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    // Without a class path of its own, javap opens every jar of this JVM for each class.
    ToolProvider.findFirst("javap")
        .orElseThrow()
        .run(out, out, "-cp", "target/test-classes", "-protected", file.toString());

    List<String> present = text.toString().lines().toList();
    assertThat(present).anyMatch(line -> line.startsWith("public "));
    assertThat(members).as("members that are gone").filteredOn(m -> !present.contains(m)).isEmpty();
  }
}
