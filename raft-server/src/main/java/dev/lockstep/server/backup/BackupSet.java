package dev.lockstep.server.backup;

import dev.lockstep.server.store.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The backups of all databases of a cluster, in one directory: {@code NAME.db} with its manifest
 * for each, and a list of them. The list is written last, so a set without it is incomplete. Not
 * thread-safe.
 */
public final class BackupSet {
  static final String LIST = "cluster.manifest";

  /** Lists the databases whose files an interrupted backup may have left beside it. */
  private static final String UNFINISHED = "cluster.unfinished";

  private static final String FORMAT = "format=1";
  private static final String NAME = "[A-Za-z0-9_][A-Za-z0-9_.-]*";
  private static final long LIST_BYTES_MAX = 1 << 20;

  private final ObjectStore store;
  private final Path work;
  private final List<String> lines = new ArrayList<>();

  private BackupSet(ObjectStore store, Path work) {
    this.store = store;
    this.work = work;
  }

  /**
   * Begins a set in an empty place, or in that of an interrupted one, whose files it deletes.
   *
   * @param work a directory from which files can be put into the store
   * @throws BackupException if the place holds anything else
   */
  public static BackupSet begin(ObjectStore store, String place, Path work) throws IOException {
    List<String> names = store.list("");
    if (names.contains(LIST) || (!names.isEmpty() && !names.contains(UNFINISHED))) {
      throw new BackupException(place + " is not empty; a backup never overwrites files");
    }
    BackupSet set = new BackupSet(store, work);
    if (!names.isEmpty()) {
      set.removeUnfinished(names.stream().filter(BackupSet::isOfSet).toList(), place);
    }
    set.markUnfinished();
    return set;
  }

  private void removeUnfinished(List<String> files, String place) throws IOException {
    Path mark = work.resolve(UNFINISHED);
    store.get(UNFINISHED, mark);
    List<String> listed = BackupManifest.lines(mark);
    for (String file : files) {
      String beginning = "database=" + file.substring(0, file.lastIndexOf(".db")) + " ";
      if (listed.stream().noneMatch(line -> line.startsWith(beginning))) {
        throw new BackupException(
            place + " has " + file + ", which is not of the interrupted backup; move it away");
      }
    }
    for (String file : files) {
      store.remove(file);
    }
  }

  private void markUnfinished() throws IOException {
    List<String> content = new ArrayList<>(List.of("Run the same 'lockstep backup --all' again."));
    content.addAll(lines);
    put(UNFINISHED, content);
  }

  static boolean isOfSet(String name) {
    return name.equals(LIST) || name.matches(NAME + "\\.db(\\.manifest)?");
  }

  /** Returns where to make the backup of a database, before it is {@linkplain #add added}. */
  public Path fileFor(String database) {
    return work.resolve(database + ".db");
  }

  /** Moves a database's backup into the set. The first database must come first. */
  public void add(BackupManifest made) throws IOException {
    Path file = fileFor(made.database());
    lines.add("database=" + made.database() + " " + made.sha256());
    markUnfinished();
    move(BackupManifest.pathFor(file));
    move(file);
  }

  /** Makes the set complete. */
  public void finish() throws IOException {
    lines.add(0, FORMAT);
    lines.add("end");
    put(LIST, lines);
    store.remove(UNFINISHED);
  }

  private void put(String name, List<String> content) throws IOException {
    move(Files.write(work.resolve(name), content));
  }

  private void move(Path file) throws IOException {
    store.put(file.getFileName().toString(), file);
    Files.deleteIfExists(file);
  }

  /**
   * Returns the backups of a set, that of the first database first. Does not verify their files.
   *
   * @throws BackupException if the set is incomplete or damaged
   */
  public static List<BackupFile> read(Path directory) throws IOException {
    Path list = directory.resolve(LIST);
    if (!Files.isRegularFile(list)) {
      throw new BackupException(
          directory + " holds no complete backup of a cluster: there is no " + LIST);
    }
    List<String> lines = Files.size(list) > LIST_BYTES_MAX ? List.of() : BackupManifest.lines(list);
    if (lines.size() < 3
        || !lines.get(0).equals(FORMAT)
        || !lines.get(lines.size() - 1).equals("end")) {
      throw new BackupException(list + " is damaged, or from a newer Lockstep");
    }
    List<BackupFile> backups = new ArrayList<>();
    for (String line : lines.subList(1, lines.size() - 1)) {
      if (!line.matches("database=" + NAME + " [0-9a-f]{64}")) {
        throw new BackupException(list + " is damaged: " + line);
      }
      String name = line.substring(line.indexOf('=') + 1, line.indexOf(' '));
      BackupFile backup = BackupFile.open(directory.resolve(name + ".db"));
      if (!line.endsWith(" " + backup.manifest().sha256())) {
        throw new BackupException(backup.file() + " is not the backup that " + list + " names");
      }
      backups.add(backup);
    }
    return backups;
  }
}
