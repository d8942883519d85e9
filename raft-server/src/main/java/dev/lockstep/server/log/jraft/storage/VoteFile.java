package dev.lockstep.server.log.jraft.storage;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.server.disk.AtomicFile;
import dev.lockstep.server.disk.DiskWatch;
import dev.lockstep.server.disk.Fsync;
import dev.lockstep.server.thread.DaemonThreads;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a member's term and vote in a checksummed file. A member that lost or misread its vote
 * could vote twice in a term, which could elect two leaders.
 *
 * <p>Leading zeros of the term pad the file to one sector, which is overwritten in place. A disk
 * writes a sector atomically, and needs no free space for it.
 *
 * <p>This class replaces SOFAJRaft's own storage, which has no checksum. Guarded by SOFAJRaft's
 * lock.
 */
final class VoteFile implements RaftMetaStorage {
  private static final Logger LOG = LoggerFactory.getLogger(VoteFile.class);

  static final String NAME = "vote";
  private static final String FORMAT = "lockstep-vote 1";
  private static final int FILE_BYTES_MAX = 4_096;
  private static final int SECTOR_BYTES = 512;
  private static final long POLL_MILLIS = 100;

  private final Path file;
  private final EngineStorage owner;
  private final DiskWatch disk;
  private Node node;

  /** The current term. Volatile because it is also read without SOFAJRaft's lock. */
  private volatile long term;

  private PeerId vote = PeerId.emptyPeer();

  /** Whether a write has failed. */
  private boolean broken;

  /** The thread of the latest write, or null. It outlives {@link #store} if the disk hangs. */
  private volatile Thread writer;

  VoteFile(Path directory, EngineStorage owner, DiskWatch disk) {
    this.disk = disk;
    this.file = directory.resolve(NAME);
    this.owner = owner;
  }

  @Override
  public boolean init(RaftMetaStorageOptions options) {
    node = options.getNode();
    try {
      Files.createDirectories(file.getParent());
      if (!Files.notExists(file)) {
        read();
        writeAgain();
        // The rename that made the file may not have been synced either.
        Fsync.force(file.getParent());
      } else if (owner.hasEntries()) {
        throw new IOException(
            file + " is missing, though the log has entries; " + EngineStorage.WHAT_TO_DO);
      }
      return true;
    } catch (IOException e) {
      owner.refuse(e);
      return false;
    }
  }

  private void read() throws IOException {
    if (Files.size(file) > FILE_BYTES_MAX) {
      throw damaged("is too large");
    }
    String content = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    String[] lines = content.split("\n", -1);
    if (lines.length != 5 || !lines[4].isEmpty()) {
      throw damaged("does not have the lines it should have");
    }
    if (!lines[3].equals(checksum(lines[0], lines[1], lines[2]))) {
      throw damaged("does not fit its checksum");
    }
    if (!lines[0].equals(FORMAT)) {
      throw new IOException(file + " is of format \"" + lines[0] + "\", not \"" + FORMAT + "\"");
    }
    PeerId read = new PeerId();
    if (!lines[2].isEmpty() && !read.parse(lines[2])) {
      throw damaged("has a vote for the invalid address " + lines[2]);
    }
    term = Long.parseLong(lines[1]);
    vote = read;
  }

  /**
   * Makes the vote that was read durable: after a failed sync, it may exist only in the page cache.
   * Also pads the file of an earlier version.
   */
  private void writeAgain() throws IOException {
    try {
      write(term, vote);
    } catch (IOException e) {
      if (Files.size(file) == SECTOR_BYTES) {
        throw e;
      }
      // A full disk must not prevent the start. Such a file was synced before it got its name.
      LOG.warn("{} stays as it is, so the next vote needs free space: {}", file, e.toString());
    }
  }

  private IOException damaged(String how) {
    return new IOException(file + " " + how + "; " + EngineStorage.WHAT_TO_DO);
  }

  private static String checksum(String format, String term, String vote) {
    CRC32C crc = new CRC32C();
    crc.update((format + "\n" + term + "\n" + vote).getBytes(StandardCharsets.UTF_8));
    return String.format("%08x", crc.getValue());
  }

  /** Changes the file atomically and durably. */
  private void write(long newTerm, PeerId newVote) throws IOException {
    String termText = Long.toString(newTerm);
    String voteText = newVote.isEmpty() ? "" : newVote.toString();
    int padding =
        SECTOR_BYTES - content(termText, voteText).getBytes(StandardCharsets.UTF_8).length;
    String content = content("0".repeat(Math.max(0, padding)) + termText, voteText);
    if (padding >= 0 && file.toFile().length() == SECTOR_BYTES) {
      try (RandomAccessFile sector = new RandomAccessFile(file.toFile(), "rw")) {
        sector.write(content.getBytes(StandardCharsets.UTF_8));
        disk.sync(() -> sector.getChannel().force(false));
      }
    } else {
      disk.sync(() -> AtomicFile.write(file, file.resolveSibling(NAME + ".new"), content));
    }
  }

  private static String content(String term, String vote) {
    return String.join("\n", FORMAT, term, vote, checksum(FORMAT, term, vote) + "\n");
  }

  /**
   * Writes on another thread, and gives up if the disk hangs. SOFAJRaft holds its lock meanwhile,
   * for which threads wait that also serve other groups.
   */
  private void writeUnlessHung(long newTerm, PeerId newVote) throws IOException {
    FutureTask<Void> task =
        new FutureTask<>(() -> {
          write(newTerm, newVote);
          return null;
        });
    if (!disk.isHung()) {
      writer = DaemonThreads.create("lockstep-vote", task);
      writer.start();
      do {
        try {
          Uninterruptibles.getUninterruptibly(task, POLL_MILLIS, TimeUnit.MILLISECONDS);
          return;
        } catch (ExecutionException e) {
          throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (TimeoutException e) {
          LOG.trace("{} is still being written", file);
        }
      } while (!disk.isHung());
    }
    throw new IOException("the disk hangs");
  }

  /** Waits for a write that was given up, so that it cannot undo a vote after the next opening. */
  void awaitWrite() {
    Thread last = writer;
    if (last != null) {
      Uninterruptibles.joinUninterruptibly(last);
    }
  }

  /**
   * Writes the term and vote to disk, and returns whether that succeeded. A failed write stops this
   * member. All later calls then fail too, because SOFAJRaft may try to store another vote before
   * it notices that the member is stopping.
   */
  private boolean store(long newTerm, PeerId newVote) {
    if (broken) {
      return false;
    }
    try {
      writeUnlessHung(newTerm, newVote);
    } catch (IOException | OutOfMemoryError e) {
      broken = true;
      owner.notWritten();
      // SOFAJRaft goes on with the present request, and must not store entries of the new term.
      owner.log().fail("the vote cannot be stored: " + e);
      LOG.error("the vote in term {} cannot be stored in {}", newTerm, file, e);
      ((NodeImpl) node)
          .onError(
              new RaftException(
                  ErrorType.ERROR_TYPE_META, RaftError.EIO, "the vote cannot be stored: " + e));
      return false;
    }
    term = newTerm;
    vote = newVote.copy();
    return true;
  }

  @Override
  public boolean setTerm(long newTerm) {
    return store(newTerm, vote);
  }

  @Override
  public long getTerm() {
    return term;
  }

  @Override
  public boolean setVotedFor(PeerId newVote) {
    return store(term, newVote);
  }

  @Override
  public PeerId getVotedFor() {
    return vote;
  }

  @Override
  public boolean setTermAndVotedFor(long newTerm, PeerId newVote) {
    return store(newTerm, newVote) && !isWithdrawn(newVote);
  }

  /**
   * Whether {@code newVote} is this member's vote for itself although the member may not stand, or
   * is no longer a candidate. The latter happens if the election times out while the vote is being
   * written to disk. Without this check, SOFAJRaft would still count the vote, and a one-node
   * cluster would then fail to start.
   */
  private boolean isWithdrawn(PeerId newVote) {
    return newVote.equals(node.getNodeId().getPeerId())
        && (((NodeImpl) node).getNodeState() != State.STATE_CANDIDATE || !owner.isOwnVoteAllowed());
  }

  @Override
  public void shutdown() {
    // There is nothing to close, because the file is open only while it is read or written.
  }
}
