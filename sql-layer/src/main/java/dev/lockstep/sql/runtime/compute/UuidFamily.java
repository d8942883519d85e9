package dev.lockstep.sql.runtime.compute;

import static dev.lockstep.sql.runtime.compute.FunctionFamily.text;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.UUID;

/**
 * The time-based UUIDs of RFC 9562. Each function takes the time in UTC and a random UUID, which
 * supplies the variant and all other bits. A network address would differ between replicas.
 */
public final class UuidFamily {
  public static final FunctionFamily FUNCTIONS =
      new FunctionFamily()
          .since(FirstFormat.TIME_UUIDS)
          .strict("lockstep_uuid_v1", 2, a -> version1(instant(a[0]), uuid(a[1])).toString())
          .strict("lockstep_uuid_v7", 2, a -> version7(instant(a[0]), uuid(a[1])).toString());

  /** The seconds from 1582-10-15, where version 1 begins to count, to 1970. */
  private static final long GREGORIAN_SECONDS = 12_219_292_800L;

  /** Marks the node of version 1 as no real address. */
  private static final long LOCAL_MULTICAST = 0x03L << 40;

  private UuidFamily() {}

  private static UUID version1(Instant time, UUID random) {
    long ticks = (time.getEpochSecond() + GREGORIAN_SECONDS) * 10_000_000 + time.getNano() / 100;
    long high = (ticks << 32) | ((ticks >>> 16) & 0xffff_0000L) | 0x1000 | ((ticks >>> 48) & 0xfff);
    return new UUID(high, random.getLeastSignificantBits() | LOCAL_MULTICAST);
  }

  /** The twelve bits after the version hold the fraction of the millisecond (section 6.2). */
  private static UUID version7(Instant time, UUID random) {
    long fraction = (time.getNano() % 1_000_000L) * 4096 / 1_000_000;
    long millis = time.getEpochSecond() * 1000 + time.getNano() / 1_000_000;
    return new UUID((millis << 16) | 0x7000 | fraction, random.getLeastSignificantBits());
  }

  private static Instant instant(Object argument) throws InvalidValueException {
    try {
      return LocalDateTime.parse(text(argument).replace(' ', 'T')).toInstant(ZoneOffset.UTC);
    } catch (DateTimeParseException e) {
      throw FunctionFamily.invalid("the first argument must be a timestamp");
    }
  }

  private static UUID uuid(Object argument) throws InvalidValueException {
    try {
      return UUID.fromString(text(argument));
    } catch (IllegalArgumentException e) {
      throw FunctionFamily.invalid("the second argument must be a UUID");
    }
  }
}
