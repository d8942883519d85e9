package dev.lockstep.server.crash;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Caches the names of SQL texts. A name is the beginning of the text without its literals.
 * Thread-safe; a race only computes a name twice.
 */
final class StatementNames {
  static final int NAME_BYTES = 200;

  private static final int NAMES_MAX = 2_048;

  /** How much of a text is read for its name. Literals and comments may take most of that. */
  private static final int READ_CHARACTERS_MAX = 1_000;

  private static final Pattern SETS_PASSWORD =
      Pattern.compile("(?i)(CREATE|ALTER)\\s+(USER|ROLE)\\b");

  private final UnaryOperator<String> withoutLiterals;
  private final Name[] names = new Name[NAMES_MAX];

  /** The name of a text, and what this process knows about that text. */
  static final class Name {
    final long textHash;

    /** The name in UTF-8, padded with zeros to {@link #NAME_BYTES}. */
    final byte[] bytes;

    /** Whether the text may set a password, which could be guessed from a published hash. */
    final boolean secret;

    /** Whether the text has run to its end in this process, with any parameters. */
    volatile boolean familiar;

    private Name(long textHash, String name, boolean secret) {
      this.textHash = textHash;
      this.bytes = Arrays.copyOf(name.getBytes(StandardCharsets.UTF_8), NAME_BYTES);
      this.secret = secret;
    }
  }

  StatementNames(UnaryOperator<String> withoutLiterals) {
    this.withoutLiterals = withoutLiterals;
  }

  static long hash(String sql) {
    return Work.mix((long) sql.length() << 9, sql.hashCode());
  }

  static boolean maySetPassword(String sql) {
    return SETS_PASSWORD.matcher(sql).find();
  }

  Name of(String sql) {
    long hash = hash(sql);
    int index = Math.floorMod(hash, NAMES_MAX);
    Name name = names[index];
    if (name == null || name.textHash != hash) {
      String beginning = sql.substring(0, Math.min(sql.length(), READ_CHARACTERS_MAX));
      String text = withoutLiterals.apply(beginning);
      boolean cut = beginning.length() < sql.length();
      name = new Name(hash, text, maySetPassword(text) || (cut && maySetPassword(sql)));
      names[index] = name;
    }
    return name;
  }

  /** Decodes {@link Name#bytes} into one line, without a character that was cut in two. */
  static String decode(byte[] bytes) {
    String line =
        new String(bytes, StandardCharsets.UTF_8).replaceAll("[\\p{Cntrl}\\uFFFD]", " ").strip();
    return bytes[NAME_BYTES - 1] == 0 ? line : line + "…";
  }
}
