package dev.lockstep.server.transaction;

import dev.lockstep.protocol.NumberRange;
import dev.lockstep.sql.rows.Footprint;
import dev.lockstep.sql.rows.RowAccess;
import java.util.List;
import java.util.stream.LongStream;

/**
 * What a request of a transaction is going to do, told before it waits for its turn.
 *
 * @param text its SQL, or null
 * @param access which rows that touches; null if it touches none, as a commit
 * @param parameters its rows of parameters
 * @param drawsKeys whether the leader draws the keys of the rows that it inserts
 * @param numbers of sequences that it is given
 * @param found what a lookup has found that it touches too; null before the first one
 */
public record Intent(
    String text,
    RowAccess access,
    List<Object[]> parameters,
    boolean drawsKeys,
    List<NumberRange> numbers,
    Footprint found) {
  public static final Intent COMMIT = new Intent(null, null, List.of(), false);

  /** Of a request without numbers. */
  public Intent(String text, RowAccess access, List<Object[]> parameters, boolean drawsKeys) {
    this(text, access, parameters, drawsKeys, List.of(), null);
  }

  /** Of a request that may touch anything. */
  public static Intent unknown(String text) {
    return new Intent(text, RowAccess.UNKNOWN, List.of(), false);
  }

  Intent with(Footprint newFound) {
    return new Intent(text, access, parameters, drawsKeys, numbers, newFound);
  }

  /** Whether the client is shown what others could change. */
  boolean reads() {
    return access != null && access.returnsRows() && !drawsKeys && access.numbers().isEmpty();
  }

  /** The same, of rows that it neither locks nor changes. */
  boolean readsUnlocked() {
    return reads() && access.readsUnlocked();
  }

  LongStream numbersOf(String sequence) {
    return numbers.stream()
        .filter(range -> range.sequence().equals(sequence))
        .flatMapToLong(range -> LongStream.range(0, range.count()).map(range::number));
  }
}
