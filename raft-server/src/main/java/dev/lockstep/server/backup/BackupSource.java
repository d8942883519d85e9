package dev.lockstep.server.backup;

import dev.lockstep.server.store.StoreLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A backup or archive to read from: a local path, or a local mirror of an object store. */
public final class BackupSource implements FileFetcher, AutoCloseable {
  private final Path path;

  /** Null for a local path. */
  private final StoreMirror mirror;

  /** The name in the store of a backup's database file; null for an archive. */
  private final String stored;

  private BackupSource(Path path, StoreMirror mirror, String stored) {
    this.path = path;
    this.mirror = mirror;
    this.stored = stored;
  }

  /**
   * A backup's database file. Of one in a store only the manifest is read yet.
   *
   * @param room a directory with room for it if it is in a store
   * @throws IllegalArgumentException if it is the URL of something else
   */
  public static BackupSource ofFile(String place, Path room) throws IOException {
    if (!StoreLocation.isUrl(place)) {
      return new BackupSource(Path.of(place), null, null);
    }
    StoreLocation location = StoreLocation.parse(place);
    if (location.name().isEmpty()) {
      throw new IllegalArgumentException(place + " names a bucket only: add the file's name");
    }
    StoreMirror mirror = StoreMirror.open(location.parent(), room);
    try {
      Path file = mirror.directory().resolve(location.name());
      String stored = new StoredBackup(location, mirror.store()).file();
      mirror.fetch(BackupManifest.pathFor(file), BackupManifest.nameFor(stored));
      Files.createFile(file);
      return new BackupSource(file, mirror, stored);
    } catch (IOException | RuntimeException e) {
      mirror.close();
      throw e;
    }
  }

  /**
   * An archive's directory, in which the manifests have their content.
   *
   * @param room a directory with room for the largest file if it is in a store
   * @throws IllegalArgumentException if it is the URL of something else
   */
  public static BackupSource ofArchive(String place, Path room) throws IOException {
    if (!StoreLocation.isUrl(place)) {
      return new BackupSource(Path.of(place), null, null);
    }
    StoreMirror mirror = StoreMirror.open(StoreLocation.parse(place), room);
    try {
      mirror.outline(ArchiveDirectory::isArchived, ArchiveDirectory::isManifest);
      return new BackupSource(mirror.directory(), mirror, null);
    } catch (IOException | RuntimeException e) {
      mirror.close();
      throw e;
    }
  }

  public Path path() {
    return path;
  }

  @Override
  public void fetch(Path file) throws IOException {
    if (stored != null) {
      mirror.fetch(file, stored);
    } else if (mirror != null) {
      mirror.fetch(file);
    }
  }

  @Override
  public void release(Path file) throws IOException {
    if (mirror != null) {
      mirror.release(file);
    }
  }

  /** Replaces the mirror's temporary paths in a message with the locations in the store. */
  public String inWords(String text) {
    return mirror == null || text == null ? text : mirror.inWords(text);
  }

  @Override
  public void close() {
    if (mirror != null) {
      mirror.close();
    }
  }
}
