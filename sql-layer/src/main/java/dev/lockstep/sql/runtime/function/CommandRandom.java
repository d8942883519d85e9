package dev.lockstep.sql.runtime.function;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The generator behind {@code random()} and {@code randomblob()}. Its output is part of the
 * replication contract: all nodes, of all versions, must produce the same numbers.
 *
 * <p>With a key, the first 16 bytes of {@code SHA-256(key, clock, seed)}, both numbers big-endian,
 * are the command's AES-CTR key. The initial counter is the statement number in four bytes,
 * followed by zeros. Each draw consumes whole 16-byte blocks; {@code random()} uses the first eight
 * bytes, little-endian. The numbers are unpredictable without the key.
 *
 * <p>Without a key, as in format 1, the generator is SplitMix64 (Steele, Lea, Flood: Fast
 * Splittable Pseudorandom Number Generators, 2014). The state starts at {@code mix(seed + GAMMA *
 * (statementNumber + 1))}; each draw adds GAMMA and mixes. One number then reveals all other
 * numbers of the command.
 */
final class CommandRandom {
  private static final long GAMMA = 0x9e3779b97f4a7c15L;
  private static final int BLOCK_BYTES = 16;

  /**
   * The plaintext that is encrypted to get random bytes. Its length is the chunk size for large
   * draws.
   */
  private static final byte[] ZEROS = new byte[8 << 10];

  /** The database's secret key, or null to use the keyless SplitMix64 generator of log format 1. */
  private RandomKey key;

  private long clockMillis;
  private long seed;
  private int statementNumber;

  /** The SplitMix64 state, used when there is no key. */
  private long state;

  // The AES cipher used when there is a key; created on first use.
  private Cipher cipher;
  private SecretKeySpec commandKey;
  private boolean atStatement;
  private final byte[] block = new byte[BLOCK_BYTES];

  /**
   * Seeds the generator before a statement runs.
   *
   * @param newKey the database's secret key; null selects SplitMix64, the keyless generator that
   *     version 1 of the log format uses
   */
  void start(RandomKey newKey, long newClockMillis, long newSeed, int newStatementNumber) {
    if (newKey == null) {
      state = mix(newSeed + GAMMA * (newStatementNumber + 1L));
    } else if (!newKey.equals(key) || newClockMillis != clockMillis || newSeed != seed) {
      commandKey = null;
    }
    atStatement = false;
    key = newKey;
    clockMillis = newClockMillis;
    seed = newSeed;
    statementNumber = newStatementNumber;
  }

  long next() {
    if (key == null) {
      state += GAMMA;
      return mix(state);
    }
    draw(block, 0, BLOCK_BYTES);
    return ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN).getLong();
  }

  /** Generates the next random bytes, always in whole blocks. */
  private void draw(byte[] target, int offset, int length) {
    try {
      if (!atStatement) {
        goToStatement();
      }
      int drawn = cipher.update(ZEROS, 0, length, target, offset);
      if (drawn != length) {
        throw new IllegalStateException(drawn + " of " + length + " random bytes were drawn");
      }
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime has no AES", e);
    }
  }

  private void goToStatement() throws GeneralSecurityException {
    if (cipher == null) {
      cipher = Cipher.getInstance("AES/CTR/NoPadding");
    }
    if (commandKey == null) {
      MessageDigest hash = MessageDigest.getInstance("SHA-256");
      hash.update(key.bytes());
      hash.update(ByteBuffer.allocate(2 * Long.BYTES).putLong(clockMillis).putLong(seed).flip());
      commandKey = new SecretKeySpec(hash.digest(), 0, BLOCK_BYTES, "AES");
    }
    byte[] counter = ByteBuffer.allocate(BLOCK_BYTES).putInt(statementNumber).array();
    cipher.init(Cipher.ENCRYPT_MODE, commandKey, new IvParameterSpec(counter));
    atStatement = true;
  }

  /**
   * Returns the next value of {@code random()}. As in SQLite, the value is never {@code
   * Long.MIN_VALUE}, so {@code abs(random())} cannot overflow.
   */
  long nextForSql() {
    long drawn = next();
    return drawn < 0 ? -(drawn & Long.MAX_VALUE) : drawn;
  }

  /**
   * Fills the array with random bytes. Uses AES if the database has a secret key, and otherwise
   * SplitMix64 values in little-endian order.
   */
  void fill(byte[] bytes) {
    if (key == null) {
      fillWithDraws(bytes);
      return;
    }
    int whole = bytes.length - bytes.length % BLOCK_BYTES;
    for (int i = 0; i < whole; i += ZEROS.length) {
      draw(bytes, i, Math.min(ZEROS.length, whole - i));
    }
    if (whole < bytes.length) {
      draw(block, 0, BLOCK_BYTES);
      System.arraycopy(block, 0, bytes, whole, bytes.length - whole);
    }
  }

  private void fillWithDraws(byte[] bytes) {
    ByteBuffer filled = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    while (filled.remaining() >= Long.BYTES) {
      filled.putLong(next());
    }
    if (filled.hasRemaining()) {
      for (long drawn = next(); filled.hasRemaining(); drawn >>>= Byte.SIZE) {
        filled.put((byte) drawn);
      }
    }
  }

  private static long mix(long value) {
    long z = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
    z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
    return z ^ (z >>> 31);
  }
}
