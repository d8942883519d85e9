package dev.lockstep.server.state;

import dev.lockstep.server.disk.FileOperations;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A directory of copies that are out of use. Each copy is a numbered directory with a note that
 * says what it is, and whether the node may delete it. A copy arrives by one rename, which needs no
 * disk space and is atomic, even across a crash.
 *
 * <p>Nothing is held in memory: an operator may delete a numbered directory at any time.
 * Thread-safe.
 */
public final class SetAside {
  private static final Logger LOG = LoggerFactory.getLogger(SetAside.class);

  /** The name of the note's file. Its property names are those of the node's status. */
  public static final String NOTE = "note.properties";

  /** The index of a copy that cannot be read. */
  public static final long UNKNOWN_INDEX = -1;

  /** How many expendable copies of one database are kept, while the disk has room. */
  private static final int EXPENDABLE_MAX = 2;

  /** Makes choosing a number and taking it one step. */
  private static final Object NUMBERING = new Object();

  private final Path directory;
  private final FileOperations disk;

  /** What may happen to a copy. */
  public enum Retention {
    /** The other nodes have all its writes, so the node may delete it. */
    EXPENDABLE,
    /** It may have data that exists nowhere else, so only an operator deletes it. */
    KEEP,
    /** Like {@link #KEEP}, and clients may miss acknowledged writes, so the status fails. */
    EXAMINE
  }

  /**
   * What is known about a copy.
   *
   * @param history the name of the copy's history; empty if unknown
   * @param index the last entry applied to the copy, or {@link #UNKNOWN_INDEX}
   */
  public record Note(
      String database, String history, long index, String reason, Retention retention) {
    private Map<String, String> values() {
      Map<String, String> values = new HashMap<>();
      values.put("condemned.database", database);
      values.put("condemned.history", history);
      values.put("condemned.reason", reason);
      values.put("condemned.retention", retention.name().toLowerCase(Locale.ROOT));
      if (index != UNKNOWN_INDEX) {
        values.put("condemned.index", String.valueOf(index));
      }
      return values;
    }

    /** A note that is missing, damaged or of an older version never allows a deletion. */
    private static Note of(Map<String, String> values) {
      String index = values.getOrDefault("condemned.index", "");
      return new Note(
          values.getOrDefault("condemned.database", ""),
          values.getOrDefault("condemned.history", ""),
          index.matches("[0-9]{1,18}") ? Long.parseLong(index) : UNKNOWN_INDEX,
          values.getOrDefault("condemned.reason", "it has no note"),
          Stream.of(Retention.values())
              .filter(each -> each.name().equalsIgnoreCase(values.get("condemned.retention")))
              .findFirst()
              .orElse(Retention.KEEP));
    }
  }

  /** A copy that has been set aside. */
  public record Copy(Path directory, Note note) {
    /** Returns the size of all its files. */
    public long bytes() {
      try (Stream<Path> files = Files.walk(directory)) {
        return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
      } catch (IOException | UncheckedIOException e) {
        LOG.debug("{} cannot be measured", directory, e);
        return 0;
      }
    }
  }

  public SetAside(Path directory, FileOperations disk) {
    this.directory = directory;
    this.disk = disk;
  }

  /**
   * Moves a directory here, and returns its new path. No file in it may be open for writing.
   *
   * @throws IOException if the directory cannot be moved, as to another file system
   */
  public Path keep(Path copy, Note note) throws IOException {
    annotate(copy, note.values());
    Files.createDirectories(directory);
    disk.force(directory.getParent());
    Path target;
    synchronized (NUMBERING) {
      long last =
          StateDirectory.numberedIn(directory).stream()
              .mapToLong(StateDirectory::numberOf)
              .max()
              .orElse(0);
      target = directory.resolve(String.valueOf(last + 1));
      disk.rename(copy, target);
    }
    disk.force(directory);
    disk.force(copy.getParent());
    LOG.warn("{} is set aside as {}, because {}", copy, target, note.reason());
    return target;
  }

  /** Returns the copies that the node may delete, the oldest first. */
  public List<Copy> expendable() throws IOException {
    return list().stream().filter(copy -> copy.note().retention() == Retention.EXPENDABLE).toList();
  }

  /** Deletes all but the newest expendable copies of a database. */
  public void prune(String database) throws IOException {
    List<Copy> own =
        expendable().stream().filter(copy -> copy.note().database().equals(database)).toList();
    for (Copy old : own.subList(0, Math.max(0, own.size() - EXPENDABLE_MAX))) {
      delete(old, "there are newer ones");
    }
  }

  /** Deletes a copy. Its note goes last, so that what a crash leaves is still expendable. */
  public void delete(Copy copy, String reason) throws IOException {
    LOG.warn("the copy in {} is deleted, because {}", copy.directory(), reason);
    try (Stream<Path> entries = Files.list(copy.directory())) {
      for (Path entry : entries.filter(each -> !each.endsWith(NOTE)).toList()) {
        disk.deleteTree(entry);
      }
    }
    disk.deleteTree(copy.directory());
  }

  /** Adds values to the note in a directory. A failure, as on a full disk, is only logged. */
  public void annotate(Path copy, Map<String, String> values) {
    try {
      Properties note = new Properties();
      note.putAll(valuesOf(copy));
      note.putAll(values);
      StringWriter text = new StringWriter();
      note.store(text, "What is known about the copy in this directory");
      Path written = Files.writeString(copy.resolve(NOTE + ".new"), text.toString());
      disk.force(written);
      disk.rename(written, copy.resolve(NOTE));
      disk.force(copy);
    } catch (IOException e) {
      LOG.warn("the note about {} was not written: {}", copy, values, e);
    }
  }

  /** Lists the copies, the oldest first. */
  public List<Copy> list() throws IOException {
    List<Copy> copies = new ArrayList<>();
    for (Path copy : StateDirectory.numberedIn(directory)) {
      copies.add(new Copy(copy, Note.of(valuesOf(copy))));
    }
    return copies;
  }

  /** Returns all values of the note in a directory; none if there is no readable note. */
  public static Map<String, String> valuesOf(Path copy) {
    Map<String, String> values = new TreeMap<>();
    try {
      Properties note = new Properties();
      note.load(new StringReader(Files.readString(copy.resolve(NOTE))));
      note.stringPropertyNames().forEach(name -> values.put(name, note.getProperty(name)));
    } catch (IOException | IllegalArgumentException e) {
      LOG.debug("{} has no note", copy, e);
    }
    return values;
  }
}
