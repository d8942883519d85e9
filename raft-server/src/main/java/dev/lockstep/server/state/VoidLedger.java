package dev.lockstep.server.state;

import dev.lockstep.server.disk.AtomicFile;
import dev.lockstep.server.disk.Fsync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a member has promised and learnt about voided log entries. Its file lies beside the state
 * directory, and so outlives a lost commit or a replaced state.
 *
 * @param promised the entry that this member must not run, and whose fate it does not know; or 0
 * @param knownUpTo the index up to which a new member has been told of all voided entries
 * @param voided the entries that are known to be voided
 */
public record VoidLedger(long promised, long knownUpTo, NavigableSet<Long> voided) {
  public static final VoidLedger EMPTY = new VoidLedger(0, 0, new TreeSet<>());

  private static final String SUFFIX = ".voided";
  private static final String VERSION = "1";

  public VoidLedger {
    voided = Collections.unmodifiableNavigableSet(new TreeSet<>(voided));
  }

  public VoidLedger withPromised(long index) {
    return new VoidLedger(index, knownUpTo, voided);
  }

  public VoidLedger withKnownUpTo(long index) {
    return new VoidLedger(promised, index, voided);
  }

  /** Adds voided entries, which settles a promise for one of them. */
  public VoidLedger withVoided(Set<Long> indexes) {
    NavigableSet<Long> all = new TreeSet<>(voided);
    all.addAll(indexes);
    return new VoidLedger(all.contains(promised) ? 0 : promised, knownUpTo, all);
  }

  /** Durably replaces the file. It has the version and the fields, with one number on each line. */
  public void write(Path state) throws IOException {
    StringBuilder text = new StringBuilder(VERSION + "\n" + promised + "\n" + knownUpTo + "\n");
    voided.forEach(index -> text.append(index).append('\n'));
    Path file = fileOf(state);
    AtomicFile.write(file, file.resolveSibling(file.getFileName() + ".new"), text.toString());
  }

  /** Reads the ledger beside a state directory. What it returns survives a power failure. */
  public static VoidLedger read(Path state) throws IOException {
    Path file = fileOf(state);
    if (Files.notExists(file)) {
      return EMPTY;
    }
    // The previous process may have died between renaming the file and forcing its directory.
    Fsync.force(file.toAbsolutePath().getParent());
    List<String> lines = Files.readAllLines(file);
    if (lines.size() < 3
        || !lines.get(0).equals(VERSION)
        || !lines.stream().allMatch(line -> line.matches("[0-9]{1,18}"))) {
      throw new IOException(file + " is damaged, or of a newer version");
    }
    List<Long> numbers = lines.stream().map(Long::valueOf).toList();
    return new VoidLedger(
        numbers.get(1), numbers.get(2), new TreeSet<>(numbers.subList(3, numbers.size())));
  }

  private static Path fileOf(Path state) {
    return state.resolveSibling(state.getFileName() + SUFFIX);
  }
}
