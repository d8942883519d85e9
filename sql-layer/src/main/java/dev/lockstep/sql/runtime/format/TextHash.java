package dev.lockstep.sql.runtime.format;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Bob Jenkins' hash <i>lookup3</i> in the variant of PostgreSQL on little-endian machines. Programs
 * derive the keys of advisory locks from it.
 */
final class TextHash {

  private static final int BLOCK_BYTES = 12;

  private int a;
  private int b;
  private int c;

  private TextHash(int length) {
    a = 0x9e3779b9 + length + 3923095;
    b = a;
    c = a;
  }

  /** Returns {@code hashtextextended}. For the seed 0, its lower half is {@code hashtext}. */
  static long of(String text, long seed) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    TextHash hash = new TextHash(bytes.length);
    if (seed != 0) {
      hash.add((int) (seed >>> Integer.SIZE), (int) seed, 0);
      hash.mix();
    }
    int blocks = bytes.length / BLOCK_BYTES;
    ByteBuffer words =
        ByteBuffer.wrap(Arrays.copyOf(bytes, (blocks + 1) * BLOCK_BYTES))
            .order(ByteOrder.LITTLE_ENDIAN);
    for (int i = 0; i < blocks; i++) {
      hash.add(words.getInt(), words.getInt(), words.getInt());
      hash.mix();
    }
    hash.add(words.getInt(), words.getInt(), words.getInt() << Byte.SIZE);
    hash.finish();
    return (long) hash.b << Integer.SIZE | Integer.toUnsignedLong(hash.c);
  }

  private void add(int toA, int toB, int toC) {
    a += toA;
    b += toB;
    c += toC;
  }

  private void mix() {
    mix(4, 6, 8);
    mix(16, 19, 4);
  }

  private void mix(int first, int second, int third) {
    a = (a - c) ^ Integer.rotateLeft(c, first);
    c += b;
    b = (b - a) ^ Integer.rotateLeft(a, second);
    a += c;
    c = (c - b) ^ Integer.rotateLeft(b, third);
    b += a;
  }

  private void finish() {
    c = (c ^ b) - Integer.rotateLeft(b, 14);
    a = (a ^ c) - Integer.rotateLeft(c, 11);
    b = (b ^ a) - Integer.rotateLeft(a, 25);
    c = (c ^ b) - Integer.rotateLeft(b, 16);
    a = (a ^ c) - Integer.rotateLeft(c, 4);
    b = (b ^ a) - Integer.rotateLeft(a, 14);
    c = (c ^ b) - Integer.rotateLeft(b, 24);
  }
}
