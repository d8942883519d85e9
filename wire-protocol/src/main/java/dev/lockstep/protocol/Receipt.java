package dev.lockstep.protocol;

import java.util.List;

/**
 * What a client needs, besides its own request, to have a step of a transaction run again at
 * another node.
 *
 * @param clockMillis the clock of all steps of the transaction
 * @param seed the seed of all its steps
 * @param seen what the step has shown
 * @param numbers of sequences that it was given
 * @param lockedRows what its SKIP LOCKED has found, by table
 */
public record Receipt(
    long clockMillis,
    long seed,
    Fingerprint seen,
    List<NumberRange> numbers,
    List<LockedRows> lockedRows) {
  public Receipt {
    numbers = List.copyOf(numbers);
    lockedRows = List.copyOf(lockedRows);
  }

  /** Of a step without numbers and locked rows. */
  public Receipt(long clockMillis, long seed, Fingerprint seen) {
    this(clockMillis, seed, seen, List.of(), List.of());
  }

  public Receipt withNumbers(List<NumberRange> others) {
    return new Receipt(clockMillis, seed, seen, others, lockedRows);
  }

  public Receipt withLockedRows(List<LockedRows> others) {
    return new Receipt(clockMillis, seed, seen, numbers, others);
  }

  /** Without the numbers and locked rows, which stand behind the flags that tell of them. */
  void encode(WireWriter out) {
    out.writeVarLong(clockMillis);
    out.writeLong(seed);
    seen.encode(out);
  }

  static Receipt decode(WireReader in) {
    return new Receipt(in.readNonNegativeLong("clock"), in.readLong(), Fingerprint.decode(in));
  }
}
