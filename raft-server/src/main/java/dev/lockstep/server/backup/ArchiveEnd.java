package dev.lockstep.server.backup;

import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.VoidedWrite;
import dev.lockstep.server.state.AppliedState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last things that a node's directory of the archive has, by which the node recognises its log.
 *
 * <p>A log that was set back to a disk snapshot uses the same indexes and terms again, and other
 * commands can have the same results. So the commands themselves are compared. A command with a
 * timestamp is in no other log.
 *
 * @param entries the last entry with a timestamp, and the very last entry; oldest first
 * @param base the newest base backup
 */
record ArchiveEnd(List<ArchiveSegment.Entry> entries, Optional<BackupManifest> base) {
  private static final Logger LOG = LoggerFactory.getLogger(ArchiveEnd.class);

  /** How many segments are searched for an entry with a timestamp. */
  private static final int SEGMENTS_MAX = 4;

  /** The result of comparing the end with a log. */
  enum Match {
    SAME,
    DIFFERENT,
    /** The log has not committed these entries yet, or has dropped them after a snapshot. */
    UNKNOWN
  }

  /** Gives a local file with the content of one in the archive. */
  interface Reader {
    Path local(String name) throws IOException;
  }

  /** Reads the end of the directory that has these files. Passes over what is damaged. */
  static ArchiveEnd read(List<String> names, Reader files) throws IOException {
    List<String> segments = ArchiveSegment.uncovered(names);
    List<ArchiveSegment.Entry> entries = new ArrayList<>();
    int first = Math.max(0, segments.size() - SEGMENTS_MAX);
    for (int i = segments.size() - 1;
        i >= first && entries.stream().noneMatch(ArchiveEnd::isDated);
        i--) {
      entries.addAll(0, lastEntriesOf(files.local(segments.get(i))));
    }
    return new ArchiveEnd(entries, newestBase(names, files));
  }

  private static List<ArchiveSegment.Entry> lastEntriesOf(Path segment) throws IOException {
    List<ArchiveSegment.Entry> last = new ArrayList<>();
    try (ArchiveSegmentReader reader = ArchiveSegmentReader.open(segment)) {
      for (ArchiveSegment.Entry entry = reader.next(); entry != null; entry = reader.next()) {
        boolean dated = isDated(entry);
        last.removeIf(earlier -> dated || !isDated(earlier));
        last.add(entry);
      }
    } catch (BackupException e) {
      LOG.warn("the end of {} cannot be compared with the log: {}", segment, e.getMessage());
    }
    return last;
  }

  private static boolean isDated(ArchiveSegment.Entry entry) {
    return decode(entry.entry().command()).filter(known -> known.clockMillis() > 0).isPresent();
  }

  /** Returns nothing for an internal Raft entry, or a command of a newer version. */
  private static Optional<Command> decode(byte[] command) {
    try {
      return command.length == 0 ? Optional.empty() : Optional.of(Command.decode(command));
    } catch (ProtocolException e) {
      return Optional.empty();
    }
  }

  private static Optional<BackupManifest> newestBase(List<String> names, Reader files)
      throws IOException {
    for (int i = names.size() - 1; i >= 0; i--) {
      String name = names.get(i);
      if (ArchiveDirectory.isBase(name) && names.contains(BackupManifest.nameFor(name))) {
        try {
          BackupManifest base = BackupManifest.read(files.local(BackupManifest.nameFor(name)));
          ArchiveDirectory.checkIndex(name, base);
          return Optional.of(base);
        } catch (BackupException e) {
          LOG.warn("{} cannot be compared with the log: {}", name, e.getMessage());
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the index of the last entry; 0 if there is none. */
  long lastEntry() {
    return entries.isEmpty() ? 0 : entries.get(entries.size() - 1).index();
  }

  /** Returns the highest index of an entry or a base backup; 0 if the directory has neither. */
  long index() {
    return Math.max(lastEntry(), base.map(newest -> newest.state().index()).orElse(0L));
  }

  /**
   * Compares the end with a log.
   *
   * @param terms gives the term of the command at an index, or 0 if that is not known
   */
  Match compare(CommittedLog log, LongUnaryOperator terms) {
    Match last = Match.SAME;
    for (ArchiveSegment.Entry entry : entries) {
      last = log.command(entry.index()).map(own -> match(isSame(entry, own))).orElse(Match.UNKNOWN);
      if (last == Match.DIFFERENT || differs(entry.entry().term(), terms, entry.index())) {
        return Match.DIFFERENT;
      }
    }
    if (base.isEmpty() || index() == lastEntry()) {
      return last;
    }
    AppliedState state = base.get().state();
    return differs(state.term(), terms, state.index())
        ? Match.DIFFERENT
        : log.command(state.index()).map(own -> match(canEnd(state, own))).orElse(Match.UNKNOWN);
  }

  private static Match match(boolean same) {
    return same ? Match.SAME : Match.DIFFERENT;
  }

  private static boolean differs(long term, LongUnaryOperator terms, long index) {
    long own = terms.applyAsLong(index);
    return own != 0 && own != term;
  }

  private static boolean isSame(ArchiveSegment.Entry archived, ByteBuffer own) {
    byte[] command = archived.entry().command();
    byte[] bytes = bytesOf(own);
    return Arrays.equals(command, bytes)
        || decode(bytes)
            .filter(write -> Arrays.equals(command, VoidedWrite.replacing(write).encode()))
            .isPresent();
  }

  /** Whether a command can be the last of a state. One that was written later has a later time. */
  private static boolean canEnd(AppliedState state, ByteBuffer own) {
    return decode(bytesOf(own))
        .filter(command -> command.clockAfter(state.clockMillis()) == state.clockMillis())
        .isPresent();
  }

  private static byte[] bytesOf(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.duplicate().get(bytes);
    return bytes;
  }
}
