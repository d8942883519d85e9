package dev.lockstep.protocol;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Incrementally hashes the rows of a result. The digest is the first half of the SHA-256 hash of
 * the encoded values, and does not depend on how the rows were split into batches. Not thread-safe.
 */
public final class RowsDigest {
  private final MessageDigest digest;
  private long rowCount;

  public RowsDigest() {
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  /** Returns the digest of a result that consists of one batch. */
  public static Fingerprint of(RowBatch rows) {
    RowsDigest whole = new RowsDigest();
    whole.add(rows);
    return whole.seen().digest();
  }

  public void add(RowBatch batch) {
    WireReader in = batch.reader();
    digest.update(in.buffer(), in.position(), in.remaining());
    rowCount += batch.rowCount();
  }

  /** Returns the count and digest of the rows so far. More rows may be added afterwards. */
  public RowsSeen seen() {
    if (rowCount == 0) {
      return RowsSeen.NONE;
    }
    try {
      MessageDigest soFar = (MessageDigest) digest.clone();
      return new RowsSeen(rowCount, Fingerprint.ofFirstBytes(soFar.digest()));
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("SHA-256 of this platform cannot be continued", e);
    }
  }
}
