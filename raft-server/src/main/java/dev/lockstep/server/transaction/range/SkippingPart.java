package dev.lockstep.server.transaction.range;

import dev.lockstep.sql.facts.rows.KeyRange;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A statement of a program that has been rewritten for SKIP LOCKED.
 *
 * @param original its former SQL, under which its key ranges are known
 * @param tables the tables in which it can now see only {@code rows}
 */
public record SkippingPart(String original, Set<String> tables, List<KeyRange> rows) {

  /** Replaces what the original has searched in those tables by the rows. */
  List<KeyRange> narrow(List<KeyRange> reads) {
    return Stream.concat(
            rows.stream(),
            reads.stream()
                .filter(range -> range.table() == null || !tables.contains(range.table())))
        .toList();
  }
}
