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
import dev.lockstep.server.disk.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a member's term and vote in a checksummed file that is replaced atomically. A member that
 * lost or misread its vote could vote twice in a term, which could elect two leaders.
 *
 * <p>This class replaces SOFAJRaft's own storage, which has no checksum. Guarded by SOFAJRaft's
 * lock.
 */
final class VoteFile implements RaftMetaStorage {
  private static final Logger LOG = LoggerFactory.getLogger(VoteFile.class);

  static final String NAME = "vote";
  private static final String FORMAT = "lockstep-vote 1";
  private static final int FILE_BYTES_MAX = 4_096;

  private final Path file;
  private final EngineStorage owner;
  private Node node;

  /** The current term. Volatile because it is also read without SOFAJRaft's lock. */
  private volatile long term;

  private PeerId vote = PeerId.emptyPeer();

  /** Whether a write has failed. */
  private boolean broken;

  VoteFile(Path directory, EngineStorage owner) {
    this.file = directory.resolve(NAME);
    this.owner = owner;
  }

  @Override
  public boolean init(RaftMetaStorageOptions options) {
    node = options.getNode();
    try {
      Files.createDirectories(file.getParent());
      if (Files.exists(file)) {
        read();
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

  private IOException damaged(String how) {
    return new IOException(file + " " + how + "; " + EngineStorage.WHAT_TO_DO);
  }

  private static String checksum(String format, String term, String vote) {
    CRC32C crc = new CRC32C();
    crc.update((format + "\n" + term + "\n" + vote).getBytes(StandardCharsets.UTF_8));
    return String.format("%08x", crc.getValue());
  }

  /** Replaces the file atomically and durably. */
  private void write(long newTerm, PeerId newVote) throws IOException {
    String termText = Long.toString(newTerm);
    String voteText = newVote.isEmpty() ? "" : newVote.toString();
    String content =
        String.join("\n", FORMAT, termText, voteText, checksum(FORMAT, termText, voteText) + "\n");
    AtomicFile.write(file, file.resolveSibling(NAME + ".new"), content);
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
      write(newTerm, newVote);
    } catch (IOException | OutOfMemoryError e) {
      broken = true;
      owner.notWritten();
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
