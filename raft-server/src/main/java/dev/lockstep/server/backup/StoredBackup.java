package dev.lockstep.server.backup;

import dev.lockstep.server.store.ObjectStore;
import dev.lockstep.server.store.StoreLocation;
import java.io.IOException;
import java.util.List;
import java.util.UUID;

/**
 * A backup in an object store. The names of its database file and manifest end in a random suffix,
 * so that concurrent backups cannot mix their files. Backups by older versions have no suffix. The
 * manifest is uploaded last and marks the backup as complete. Not thread-safe.
 */
public final class StoredBackup {
  private static final String NUMBER = "\\.[0-9a-f]{32}";

  private final StoreLocation location;
  private final ObjectStore store;
  private final String name;

  /**
   * Creates a handle for a backup, which need not exist yet.
   *
   * @param location the backup's location as given by the user
   * @param store the store opened on the location's parent directory
   */
  public StoredBackup(StoreLocation location, ObjectStore store) {
    this.location = location;
    this.store = store;
    this.name = location.name();
  }

  /**
   * Returns the object name of the backup's database file. The manifest is stored beside that file.
   *
   * @throws BackupException if several backups share the name
   */
  String file() throws IOException {
    List<String> files = complete(store.list(name));
    if (files.size() > 1) {
      throw new BackupException(
          "several backups were made as "
              + location
              + " at the same time: give the name of one of them, "
              + String.join(" or ", files));
    }
    return files.isEmpty() ? name : files.get(0);
  }

  /**
   * Checks that the name is unused.
   *
   * @throws BackupException if the backup already exists
   */
  public void requireFree() throws IOException {
    List<String> names = store.list(name);
    if (names.contains(name) || !complete(names).isEmpty()) {
      throw exists();
    }
  }

  /**
   * Uploads a backup, and cleans up on failure.
   *
   * @param made the local backup, which may be moved away
   * @throws BackupException if the backup already exists
   */
  public void put(BackupFile made) throws IOException {
    requireFree();
    String file = name + "." + UUID.randomUUID().toString().replace("-", "");
    String manifest = BackupManifest.nameFor(file);
    try {
      store.put(file, made.file());
      // Check again, since the upload may have taken long.
      requireFree();
      store.put(manifest, BackupManifest.pathFor(made.file()));
      if (!complete(store.list(name)).equals(List.of(file))) {
        throw exists();
      }
    } catch (IOException | RuntimeException e) {
      remove(manifest, e);
      remove(file, e);
      throw e;
    }
  }

  private void remove(String file, Exception cause) {
    try {
      store.remove(file);
    } catch (IOException | RuntimeException e) {
      cause.addSuppressed(e);
    }
  }

  /**
   * Returns the names in the list that are database files of this backup and were uploaded
   * completely. An upload is complete if its manifest is also in the list.
   */
  private List<String> complete(List<String> names) {
    return names.stream()
        .filter(file ->
            file.substring(name.length()).matches(NUMBER)
                && names.contains(BackupManifest.nameFor(file)))
        .toList();
  }

  private BackupException exists() {
    return new BackupException(location + " already exists; a backup never overwrites files");
  }
}
