package dev.lockstep.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.backup.BackupManifest.Form;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.store.DirectoryStore;
import dev.lockstep.server.store.ObjectStore;
import dev.lockstep.server.store.StoreLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups that are put into a store under one name, also at the same time. */
final class StoredBackupTest {
  private static final StoreLocation LOCATION = StoreLocation.parse("s3://backups/monday.db");

  /** Of one that succeeds. */
  private static final int REQUESTS = 5;

  @TempDir Path directory;

  /** Something else happens before each of the requests of the first. */
  @Test
  void twoAtTheSameTimeDoNotMix() throws Exception {
    for (int request = 0; request < REQUESTS; request++) {
      Path bucket = Files.createDirectory(directory.resolve("bucket" + request));
      BackupFile first = backup("first" + request);
      BackupFile other = backup("other" + request);
      boolean[] otherSucceeds = new boolean[1];
      InterruptedStore store =
          new InterruptedStore(
              bucket,
              request,
              () ->
                  otherSucceeds[0] = succeeds(() -> stored(new DirectoryStore(bucket)).put(other)));

      boolean firstSucceeds = succeeds(() -> stored(store).put(first));

      assertThat(List.of(firstSucceeds, otherSucceeds[0]))
          .as("before request %d", request)
          .containsExactlyInAnyOrder(true, false);
      assertThat(contentIn(bucket)).isEqualTo((firstSucceeds ? "first" : "other") + request);
      // Nothing is left of the one that failed.
      assertThat(new DirectoryStore(bucket).list("")).hasSize(2);
    }
  }

  @Test
  void nothingIsReplaced() throws Exception {
    Path bucket = Files.createDirectory(directory.resolve("bucket"));
    StoredBackup stored = stored(new DirectoryStore(bucket));
    stored.put(backup("first"));

    assertThatThrownBy(stored::requireFree)
        .hasMessage("s3://backups/monday.db already exists; a backup never overwrites files");
    BackupFile late = backup("late");
    assertThatThrownBy(() -> stored.put(late)).isInstanceOf(BackupException.class);
    assertThat(contentIn(bucket)).isEqualTo("first");
  }

  @Test
  void oneOfAnEarlierVersionCounts() throws Exception {
    Path bucket = Files.createDirectory(directory.resolve("bucket"));
    BackupFile earlier = backup("earlier");
    Files.move(BackupManifest.pathFor(earlier.file()), bucket.resolve("monday.db.manifest"));
    Files.move(earlier.file(), bucket.resolve("monday.db"));

    assertThat(contentIn(bucket)).isEqualTo("earlier");
    assertThatThrownBy(stored(new DirectoryStore(bucket))::requireFree)
        .hasMessageContaining("exists");
  }

  private interface Action {
    void run() throws IOException;
  }

  private static boolean succeeds(Action action) throws IOException {
    try {
      action.run();
      return true;
    } catch (BackupException e) {
      return false;
    }
  }

  private static StoredBackup stored(ObjectStore store) {
    return new StoredBackup(LOCATION, store);
  }

  /** As a restore finds it. */
  private static String contentIn(Path bucket) throws IOException {
    Path file = bucket.resolve(stored(new DirectoryStore(bucket)).file());
    BackupManifest.read(BackupManifest.pathFor(file)).check(file);
    return Files.readString(file);
  }

  private BackupFile backup(String content) throws IOException {
    Path file = Files.createDirectories(directory.resolve(content)).resolve("monday.db");
    Files.writeString(file, content);
    BackupManifest manifest =
        new BackupManifest(
            Form.PLAIN,
            "c1",
            "shop",
            "n1",
            new AppliedState(1, 1, 0, Digest.ZERO),
            Instant.EPOCH,
            content.length(),
            BackupManifest.sha256Of(file),
            "3",
            "1");
    manifest.write(BackupManifest.pathFor(file));
    return new BackupFile(file, manifest);
  }

  /** A store in which something else happens before one of the requests. */
  private static final class InterruptedStore implements ObjectStore {
    private final ObjectStore files;
    private final Action action;
    private int left;

    InterruptedStore(Path bucket, int request, Action action) {
      this.files = new DirectoryStore(bucket);
      this.left = request;
      this.action = action;
    }

    private void request() throws IOException {
      if (left-- == 0) {
        action.run();
      }
    }

    @Override
    public List<String> list(String beginning) throws IOException {
      request();
      return files.list(beginning);
    }

    @Override
    public void put(String name, Path file) throws IOException {
      request();
      files.put(name, file);
    }

    @Override
    public void get(String name, Path file) throws IOException {
      request();
      files.get(name, file);
    }

    @Override
    public void remove(String name) throws IOException {
      request();
      files.remove(name);
    }

    @Override
    public void close() {
      files.close();
    }
  }
}
