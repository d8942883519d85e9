package dev.lockstep.server.backup;

import dev.lockstep.server.store.ObjectStore;
import dev.lockstep.server.store.StoreLocation;
import java.io.IOException;
import java.util.List;
import java.util.UUID;

/**
 * A backup in a store. Its two files have the name that the user gave with a number behind it that
 * is drawn for each, so that two which are made at the same time cannot mix; the manifest comes
 * last, and where it is, the backup is complete. Those of earlier versions have no number. For one
 * thread.
 */
public final class StoredBackup {
  private static final String NUMBER = "\\.[0-9a-f]{32}";

  private final StoreLocation location;
  private final ObjectStore store;
  private final String name;

  /**
   * @param location of the name that the user gave
   * @param store of the directory that the location is in
   */
  public StoredBackup(StoreLocation location, ObjectStore store) {
    this.location = location;
    this.store = store;
    this.name = location.name();
  }

  /**
   * The name of its database file; the manifest is beside it.
   *
   * @throws BackupException if there are several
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
   * Looks whether a backup may be put there.
   *
   * @throws BackupException if one is there
   */
  public void requireFree() throws IOException {
    List<String> names = store.list(name);
    if (names.contains(name) || !complete(names).isEmpty()) {
      throw exists();
    }
  }

  /**
   * Puts a backup there, or leaves nothing.
   *
   * @param made on this machine; may be gone afterwards
   * @throws BackupException if another one is there
   */
  public void put(BackupFile made) throws IOException {
    requireFree();
    String file = name + "." + UUID.randomUUID().toString().replace("-", "");
    String manifest = BackupManifest.nameFor(file);
    try {
      store.put(file, made.file());
      // It took long.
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

  /** The database files of this name that have a manifest. */
  private List<String> complete(List<String> names) {
    return names.stream()
        .filter(
            file ->
                file.substring(name.length()).matches(NUMBER)
                    && names.contains(BackupManifest.nameFor(file)))
        .toList();
  }

  private BackupException exists() {
    return new BackupException(location + " already exists; a backup never overwrites files");
  }
}
