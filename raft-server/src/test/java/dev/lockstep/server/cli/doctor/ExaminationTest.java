package dev.lockstep.server.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.cli.common.Findings;
import dev.lockstep.server.cli.start.HeapCheck;
import dev.lockstep.server.health.ClusterReport;
import dev.lockstep.server.health.MemberStatus;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code lockstep doctor} makes of what it finds. */
final class ExaminationTest {
  private final StringWriter text = new StringWriter();
  private final Findings findings = new Findings(new PrintWriter(text, true));
  private final List<MemberStatus> answers = new ArrayList<>();

  private void node(String id, String... changes) {
    Map<String, String> values =
        new HashMap<>(
            Map.of(
                "role", answers.isEmpty() ? "LEADER" : "FOLLOWER",
                "fault", "",
                "disk.full", "",
                "snapshot.failure", "",
                "applied.index", "50000",
                "version.lockstep", "0.1.0",
                "version.sqlite", "3.54.1",
                "clock.aheadOfAskerMillis", "0"));
    for (int i = 0; i < changes.length; i += 2) {
      values.put(changes[i], changes[i + 1]);
    }
    answers.add(new MemberStatus(id, "", values, ""));
  }

  private String examine() {
    new ClusterCheck(findings).run(new ClusterReport(answers));
    return text.toString();
  }

  @ParameterizedTest
  @CsvSource({
    "819, 2048, ok, false",
    "300, 768, ok, false",
    "1200, 2048, warning, false",
    "256, 512, warning, true",
    "700, 768, BAD, true",
    "1024, 768, BAD, true"
  })
  void heapMustLeaveRoomForTheRestOfTheNode(
      long heapMib, long limitMib, String verdict, boolean warnsAtStart) {
    HeapCheck heap = new HeapCheck(heapMib << 20, limitMib << 20);

    heap.report(findings);

    assertThat(text.toString()).startsWith(verdict).contains(heapMib + " of " + limitMib + " MiB");
    assertThat(heap.warning().isPresent()).isEqualTo(warnsAtStart);
  }

  @Test
  void healthyClusterHasNothingToComplainAbout() {
    node("n1");
    node("n2");
    node("n3");
    assertThat(examine()).contains("3 of 3 nodes answer, one leads").contains("are in order");
    assertThat(findings.bad() + findings.warnings()).isZero();
  }

  @Test
  void whatAnOrdinaryUserCannotSeeIsNotCalledInOrder() {
    answers.add(new MemberStatus("n1", "", Map.of("role", "LEADER", "leader", "n1"), ""));

    assertThat(examine()).contains("one leads").doesNotContain("in order");
  }

  @Test
  void eachFaultIsNamedWithWhatToDo() {
    node("n1", "role", "FOLLOWER", "clock.aheadOfAskerMillis", "60000");
    node("n2", "fault", "the disk fails", "rebuild", "");
    node("n3", "disk.full", "3 MiB are free", "version.lockstep", "0.2.0");
    node("n4", "applied.index", "100");
    node("n5", "archive.failure", "no such bucket");
    assertThat(examine())
        .contains("BAD      cluster      There is no leader.")
        .contains("The clock of n1 is 60 s ahead")
        .contains("BAD      n2           n2 is out of service: the disk fails")
        .contains("The disk of n3 is full: 3 MiB are free")
        .contains("different versions: 0.1.0 with SQLite 3.54.1, 0.2.0")
        .contains("n4 is 49,900 log entries behind")
        .contains("n5 does not archive: no such bucket");
    assertThat(findings.summary()).isEqualTo("7 bad, 0 warnings");
  }

  @Test
  void evenNumberOfNodesIsNoBetterThanOneLess() {
    node("n1");
    node("n2");
    assertThat(examine()).contains("2 nodes survive no more failures than 1 do");
    assertThat(findings.summary()).isEqualTo("0 bad, 1 warning");
  }

  @Test
  void nodeThatIsGoneIsToldOnceAndOneBehindAFirewallWithItsPorts() {
    Map<String, String> reports =
        Map.of("n1", "n2 b:1 reached\nn2 b:2 refused\nn3 c:1 refused\nn3 c:2 refused");

    new PortCheck(findings, Set.of("n2", "n3"), reports).betweenNodes();

    assertThat(text.toString()).contains("n1 does not reach n2 at b:2: refused");
    assertThat(text.toString()).doesNotContain("n3");
  }

  @Test
  void diskIsMeasuredAndLeftAsItWas(@TempDir Path directory) throws Exception {
    new MachineCheck(findings).run(directory);
    assertThat(text.toString())
        .contains("an fsync of 4 KiB takes")
        .contains("GiB are free")
        .contains("files may be open")
        .contains("a node can start there");
    assertThat(directory).isEmptyDirectory();

    // By a start that has failed, such as one without its certificate.
    Files.createFile(directory.resolve("node.lock"));
    Files.createDirectory(directory.resolve("node.libraries"));
    new MachineCheck(findings).run(directory);
    assertThat(text.toString()).doesNotContain("not empty");

    Files.writeString(directory.resolve("letter.txt"), "not a node's");
    new MachineCheck(findings).run(directory);
    assertThat(text.toString()).contains("not empty, and not a node's data directory");
  }
}
