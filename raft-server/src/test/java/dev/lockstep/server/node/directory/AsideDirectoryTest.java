package dev.lockstep.server.node.directory;

import static dev.lockstep.server.state.SetAside.Retention.EXAMINE;
import static dev.lockstep.server.state.SetAside.Retention.EXPENDABLE;
import static dev.lockstep.server.state.SetAside.Retention.KEEP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.disk.DiskFullException;
import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.state.SetAside;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AsideDirectoryTest {
  private static final int COPY_BYTES = 100_000;

  @TempDir Path data;
  private AsideDirectory aside;

  /** A disk without a reserve, which three copies and a half fill. */
  private final class SmallDisk extends FileOperations {
    @Override
    public long usableBytes(Path directory) {
      return 7 * COPY_BYTES / 2 - DiskSpace.bytesIn(data);
    }

    @Override
    public long totalBytes(Path directory) {
      return 0;
    }
  }

  @BeforeEach
  void open() {
    aside = new AsideDirectory(data, new SmallDisk());
  }

  @Test
  void onlyTheLastTwoExpendableCopiesOfEachDatabaseStay() throws IOException {
    take("shop", 1, EXAMINE);
    take("billing", 2, EXPENDABLE);
    take("shop", 3, EXPENDABLE);
    take("shop", 4, KEEP);
    take("shop", 5, EXPENDABLE);
    take("shop", 6, EXPENDABLE);

    assertThat(indexes()).containsExactly(1L, 2L, 4L, 5L, 6L);
  }

  @Test
  void roomIsMadeOnlyFromExpendableCopies() throws IOException {
    take("shop", 1, EXAMINE);
    take("shop", 2, EXPENDABLE);
    take("shop", 3, EXPENDABLE);

    aside.requireRoom(2 * COPY_BYTES);
    assertThatThrownBy(() -> aside.requireRoom(3 * COPY_BYTES))
        .isInstanceOf(DiskFullException.class);
    assertThat(indexes()).containsExactly(1L, 2L, 3L);

    aside.makeRoom(COPY_BYTES);
    assertThat(indexes()).containsExactly(1L, 3L);
    aside.makeRoom(3 * COPY_BYTES);
    assertThat(indexes()).containsExactly(1L);
  }

  private void take(String database, long index, SetAside.Retention retention) throws IOException {
    Path folder = Files.createDirectory(data.resolve(database));
    Files.write(folder.resolve("data"), new byte[COPY_BYTES]);
    aside.takeFolder(
        new SetAside.Copy(folder, new SetAside.Note(database, "", index, "a test", retention)));
  }

  private List<Long> indexes() throws IOException {
    return aside.list().stream().map(copy -> copy.note().index()).toList();
  }
}
