package dev.lockstep.protocol;

import java.util.List;

/**
 * The data that a node returns for each step (request) of a transaction, so that the client can
 * replay the step on another node.
 *
 * @param clock the clock value shared by all steps of the transaction
 * @param seed the random seed shared by all steps of the transaction
 * @param seen the fingerprint of the step's result
 * @param numbers the sequence values reserved for the step
 * @param lockedRows the rows that the step locked with SKIP LOCKED, by table
 */
public record Receipt(
    long clock,
    long seed,
    Fingerprint seen,
    List<NumberRange> numbers,
    List<LockedRows> lockedRows) {
  public Receipt {
    numbers = List.copyOf(numbers);
    lockedRows = List.copyOf(lockedRows);
  }

  /** Creates a receipt without sequence values or locked rows. */
  public Receipt(long clock, long seed, Fingerprint seen) {
    this(clock, seed, seen, List.of(), List.of());
  }

  public Receipt withNumbers(List<NumberRange> others) {
    return new Receipt(clock, seed, seen, others, lockedRows);
  }

  public Receipt withLockedRows(List<LockedRows> others) {
    return new Receipt(clock, seed, seen, numbers, others);
  }

  /**
   * Writes the clock, seed and fingerprint. The caller writes the optional sequence values and
   * locked rows, after flags that say whether they are present.
   */
  void encode(WireWriter out) {
    out.writeVarLong(clock);
    out.writeLong(seed);
    seen.encode(out);
  }

  static Receipt decode(WireReader in) {
    return new Receipt(in.readNonNegativeLong("clock"), in.readLong(), Fingerprint.decode(in));
  }
}
