package dev.lockstep.server.log.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.log.jraft.LogCluster.Running;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member whose files were damaged while it was stopped. */
@Timeout(600)
@Tag("slow")
final class LogDamageIT {
  private static final int ENTRIES = 60;

  /** The size of the headers of a batch and of its first record. */
  private static final int HEADERS_BYTES = 64 + 25;

  @TempDir Path root;
  private LogCluster cluster;
  private List<String> written;

  @BeforeEach
  void writeAndStop() throws Exception {
    cluster = new LogCluster(root, 1).startAll();
    written = new ArrayList<>();
    Running leader = cluster.leader();
    for (int i = 0; i < ENTRIES; i++) {
      // Wait for each entry before proposing the next, so that each gets a record of its own.
      WaitingProposal proposal = leader.propose("entry-" + i);
      proposal.index();
      written.add(proposal.text());
    }
    cluster.stop(leader);
  }

  @AfterEach
  void closeAll() {
    cluster.close();
  }

  private Path log() {
    return cluster.directory("n0").resolve("entries");
  }

  private Path vote() {
    return cluster.directory("n0").resolve("meta").resolve("vote");
  }

  private Path segment(int number) {
    return log().resolve("%012d.segment".formatted(number));
  }

  /** Returns the position of a command in the first segment. */
  private int positionOf(String command) throws IOException {
    return Files.readString(segment(1), StandardCharsets.ISO_8859_1).indexOf(command);
  }

  /** As if these bytes of the first segment had never reached the disk. */
  private void erase(int from, int to) throws IOException {
    byte[] bytes = Files.readAllBytes(segment(1));
    Arrays.fill(bytes, from, Math.min(to, bytes.length), (byte) 0);
    Files.write(segment(1), bytes);
  }

  private void writeOneMore(String command) throws IOException {
    cluster.start("n0");
    cluster.leader().propose(command).index();
    cluster.stop(cluster.leader());
  }

  private void sealFirstSegment() throws IOException {
    writeOneMore("x".repeat((int) Files.size(segment(1))));
  }

  private static void flip(Path file, long position) throws IOException {
    try (RandomAccessFile access = new RandomAccessFile(file.toFile(), "rw")) {
      access.seek(position);
      int value = access.read();
      access.seek(position);
      access.write(value ^ 0x10);
    }
  }

  private void assertRefused(String... words) {
    assertThatThrownBy(() -> cluster.start("n0"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("OPERATIONS.md")
        .hasMessageContaining(root.toString())
        .hasMessageContainingAll(words);
  }

  private List<String> commandsAfterStart() throws IOException {
    Running member = cluster.start("n0");
    await().atMost(LogCluster.PATIENCE).until(member::leads);
    return member.machine().commands();
  }

  @Test
  void anEndThatWasCutOffIsTolerated() throws Exception {
    erase(positionOf("entry-59") + 3, Integer.MAX_VALUE);

    List<String> found = commandsAfterStart();

    assertThat(found).isEqualTo(written.subList(0, ENTRIES - 1));
  }

  /** A disk writes the blocks of one write in any order until it is forced to finish. */
  @Test
  void anUnfinishedLastWriteIsToleratedWhicheverPartIsMissing() throws Exception {
    String large = "x".repeat(50_000);
    writeOneMore(large);
    int data = positionOf(large);
    erase(data - HEADERS_BYTES, data + 4_096);
    erase(data + large.length(), Integer.MAX_VALUE);
    // A process that is killed while it creates the next segment leaves an empty file.
    Files.write(segment(2), new byte[0]);

    assertThat(commandsAfterStart()).isEqualTo(written);
  }

  @Test
  void anythingElseInTheMiddleIsRefusedAndNothingIsDropped() throws Exception {
    Path file = segment(1);
    long middle = positionOf("entry-30");
    flip(file, middle);

    assertRefused("damaged at byte", file.getFileName().toString());
    assertRefused("damaged at byte");

    flip(file, middle);
    assertThat(commandsAfterStart()).isEqualTo(written);
  }

  @Test
  void aDamagedLengthIsNotTakenForTheEnd() throws Exception {
    Path file = segment(1);
    byte[] original = Files.readAllBytes(file);
    // The segment's header, the lengths of a batch and a record, a checksum, a type, the last data.
    int data = positionOf("entry-0");
    int batch = data - HEADERS_BYTES;
    for (int position :
        new int[] {0, batch + 13, batch + 65, data - 1, data - 5, positionOf("entry-59")}) {
      flip(file, position);
      assertRefused("damaged at byte", file.getFileName().toString());
      Files.write(file, original);
    }
    assertThat(commandsAfterStart()).isEqualTo(written);
  }

  @Test
  void aStateThatIsAheadOfItsLogIsRefused() throws Exception {
    erase(positionOf("entry-30"), Integer.MAX_VALUE);

    // The log cannot tell this from a power failure; the state can.
    assertThatThrownBy(() ->
            JRaftLog.open(
                cluster.options("n0"),
                new ListMachine() {
                  @Override
                  public synchronized long appliedIndex() {
                    return ENTRIES;
                  }
                }))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("ends at index")
        .hasMessageContaining("applied index " + ENTRIES);
  }

  @Test
  void aDamagedEntryInASealedSegmentIsRefused() throws Exception {
    sealFirstSegment();
    flip(segment(1), positionOf("entry-30"));

    assertRefused("damaged at byte");
  }

  @Test
  void aShortenedFileIsRefused() throws Exception {
    Files.write(segment(1), Arrays.copyOf(Files.readAllBytes(segment(1)), positionOf("entry-30")));

    assertRefused("damaged", "wrong length");
  }

  @Test
  void aMissingFileIsRefused() throws Exception {
    sealFirstSegment();
    Files.delete(segment(1));

    assertRefused("damaged", "000000000001.segment is missing");
  }

  @Test
  void aMissingLogIsRefused() throws Exception {
    try (Stream<Path> files = Files.walk(log())) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }

    assertRefused("missing", "voted");
  }

  @Test
  void aMissingVoteIsRefused() throws Exception {
    Files.delete(vote());

    assertRefused("vote", "missing");
  }

  @Test
  void aDamagedVoteIsRefused() throws Exception {
    byte[] original = Files.readAllBytes(vote());
    for (int position = 0; position < original.length; position += 51) {
      flip(vote(), position);
      assertRefused("vote");
      Files.write(vote(), original);
    }
    Files.write(vote(), Arrays.copyOf(original, original.length - 1));
    assertRefused("vote");

    Files.write(vote(), original);
    assertThat(commandsAfterStart()).isEqualTo(written);
  }
}
