package dev.lockstep.server.log;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * Where the latest terms begin in the committed log: from a term's start on, no command is of an
 * earlier term. That shows whether a state belongs to this log, even after its entries are deleted.
 * A term that is missing here can hide a mismatch, but never feigns one. Immutable.
 */
public final class TermStarts {
  public static final TermStarts NONE = new TermStarts(new TreeMap<>());

  /** The name of the file, beside a log and in its snapshots. */
  public static final String FILE = "terms";

  /** The key in a node's status. */
  public static final String STATUS_KEY = "log.terms";

  private static final int TERMS_MAX = 100;

  /** The first index by term. */
  private final NavigableMap<Long, Long> starts;

  private TermStarts(NavigableMap<Long, Long> starts) {
    this.starts = starts;
  }

  /** Adds a term, unless it is known, and drops the terms that contradict it. */
  public TermStarts with(long term, long start) {
    if (starts.containsKey(term)) {
      return this;
    }
    NavigableMap<Long, Long> more = new TreeMap<>(starts);
    more.headMap(term).values().removeIf(earlier -> earlier >= start);
    more.tailMap(term).values().removeIf(later -> later <= start);
    more.put(term, start);
    if (more.size() > TERMS_MAX) {
      more.pollFirstEntry();
    }
    return more.equals(starts) ? this : new TermStarts(more);
  }

  /** Adds the terms of a snapshot. */
  public TermStarts withAll(TermStarts other) {
    TermStarts all = this;
    for (Map.Entry<Long, Long> term : other.starts.entrySet()) {
      all = all.with(term.getKey(), term.getValue());
    }
    return all;
  }

  /** Says why the log cannot have a command of this index and term; empty if it may. */
  public Optional<String> mismatch(long index, long term) {
    return Optional.ofNullable(starts.higherEntry(term))
        .filter(next -> next.getValue() <= index)
        .map(next ->
            "it is at index %d of term %d, but their term %d begins at index %d"
                .formatted(index, term, next.getKey(), next.getValue()));
  }

  /** Returns {@code TERM=INDEX} for each term, separated by spaces. */
  public String text() {
    return starts.entrySet().stream()
        .map(term -> term.getKey() + "=" + term.getValue())
        .collect(Collectors.joining(" "));
  }

  /** Reads a {@link #text}. A damaged one says nothing. */
  public static TermStarts parse(String text) {
    TermStarts all = NONE;
    for (String word : text.split(" ", -1)) {
      if (!word.matches("[0-9]{1,18}=[0-9]{1,18}")) {
        return NONE;
      }
      String[] numbers = word.split("=", -1);
      all = all.with(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]));
    }
    return all;
  }

  /**
   * Reads the {@link #FILE} in a directory. A damaged one says nothing, and versions up to 0.4.0
   * write none.
   */
  public static TermStarts readIn(Path directory) throws IOException {
    try {
      String content = Files.readString(directory.resolve(FILE), StandardCharsets.ISO_8859_1);
      TermStarts read = parse(content.lines().findFirst().orElse(""));
      return content.equals(read.withChecksum()) ? read : NONE;
    } catch (NoSuchFileException e) {
      return NONE;
    }
  }

  /** Writes the {@link #FILE} in a directory, without forcing it to the disk. */
  public void writeIn(Path directory) throws IOException {
    Path written = Files.writeString(directory.resolve(FILE + ".new"), withChecksum());
    Files.move(written, directory.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
  }

  private String withChecksum() {
    CRC32C crc = new CRC32C();
    crc.update(text().getBytes(StandardCharsets.ISO_8859_1));
    return text() + "\n" + Long.toHexString(crc.getValue()) + "\n";
  }
}
