package dev.lockstep.server.backup;

import dev.lockstep.server.store.StoreLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/** A backup or archive to read from: a local path, or a local mirror of an object store. */
public final class BackupSource implements FileFetcher, AutoCloseable {
  private final Path path;

  /** The local mirror of the object store, or null if the source is a local path. */
  private final StoreMirror mirror;

  /** The object name of a single backup's database file; null for an archive or a local path. */
  private final String stored;

  private BackupSource(Path path, StoreMirror mirror, String stored) {
    this.path = path;
    this.mirror = mirror;
    this.stored = stored;
  }

  /**
   * Opens a single backup by path or URL. From an object store, only the manifest is downloaded
   * now.
   *
   * @param room a directory with enough space to download the backup
   * @throws IllegalArgumentException if the URL does not name a file in a supported store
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
   * Opens an archive by path or URL. From an object store, only the manifests are downloaded now.
   *
   * @param room a directory with enough space to download the largest file
   * @throws IllegalArgumentException if the URL does not refer to a supported store
   */
  public static BackupSource ofArchive(String place, Path room) throws IOException {
    return StoreLocation.isUrl(place)
        ? ofArchive(StoreLocation.parse(place), room)
        : new BackupSource(Path.of(place), null, null);
  }

  static BackupSource ofArchive(StoreLocation location, Path room) throws IOException {
    // The marks come first. A heartbeat then names no entry that the listing lacks.
    return outlined(location, room, List.of(ArchiveMark::isMark, ArchiveDirectory::isArchived));
  }

  /** Opens a {@link BackupSet}, like {@link #ofArchive(String, Path)}. */
  public static BackupSource ofSet(String place, Path room) throws IOException {
    return StoreLocation.isUrl(place)
        ? outlined(StoreLocation.parse(place), room, List.of(BackupSet::isOfSet))
        : new BackupSource(Path.of(place), null, null);
  }

  private static BackupSource outlined(
      StoreLocation location, Path room, List<Predicate<String>> kinds) throws IOException {
    StoreMirror mirror = StoreMirror.open(location, room);
    try {
      for (Predicate<String> wanted : kinds) {
        mirror.outline(wanted, name -> name.endsWith(".manifest") || ArchiveMark.isMark(name));
      }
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
