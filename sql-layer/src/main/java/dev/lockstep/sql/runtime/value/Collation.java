package dev.lockstep.sql.runtime.value;

import com.ibm.icu.text.Collator;
import com.ibm.icu.text.RawCollationKey;
import com.ibm.icu.util.ULocale;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.syntax.text.Words;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * An order of texts: that of their code points, or ICU's for a locale. Only identical texts are
 * equal in either. SQLite knows nothing of ICU, and sorts by the {@link #key}. A collation of our
 * own in SQLite would make the file unreadable for other programs.
 *
 * @param locale a canonical language tag, such as {@code de-AT}; empty for {@link #C}
 */
public record Collation(String locale) {
  /** The order of code points, in which SQLite sorts by itself. */
  public static final Collation C = new Collation("");

  /** How the names of ICU's collations end. */
  public static final String ICU_SUFFIX = "-x-icu";

  /** The SQL function that takes a text and a locale, and returns the {@link #sortKey}. */
  public static final String KEY = "lockstep_collation_key";

  /** The SQL function that returns the text of a key. */
  public static final String TEXT_OF_KEY = "lockstep_collation_text";

  /** Bounds the time and size of a key. Further characters are ordered by code point. */
  private static final int CHARACTERS_MAX = 10_000;

  private static final int COLLATORS_MAX = 256;
  private static final Pattern TAG = Pattern.compile("[A-Za-z0-9-]{2,64}");
  private static final Pattern LOCALE = Pattern.compile("[\\w@=;-]{0,128}");
  private static final Map<String, Collator> COLLATORS = new ConcurrentHashMap<>();

  /** Returns ICU's collation for a language tag, or for an id such as {@code de@colNumeric=yes}. */
  public static Collation ofLocale(String written) throws InvalidValueException {
    if (!LOCALE.matcher(written).matches()) {
      throw invalid(written);
    }
    try {
      ULocale locale =
          TAG.matcher(written).matches()
              ? new ULocale.Builder().setLanguageTag(written).build()
              : new ULocale(written);
      String language = locale.getLanguage();
      if (!language.isEmpty() && !Arrays.asList(ULocale.getISOLanguages()).contains(language)) {
        throw invalid(written);
      }
      Collation collation = new Collation(locale.toLanguageTag());
      collation.collator();
      return collation;
    } catch (RuntimeException malformed) {
      throw invalid(written);
    }
  }

  /** Returns the language tag for a locale of the operating system, such as {@code de_AT.UTF-8}. */
  public static String languageTag(String locale) {
    return locale.split("\\.", -1)[0].replace('_', '-');
  }

  private static InvalidValueException invalid(String locale) {
    return new InvalidValueException(
        SqlState.INVALID_PARAMETER_VALUE.code(),
        "ICU has no locale \"" + locale + "\"; write a language tag such as de or en-US");
  }

  public boolean isIcu() {
    return !locale.isEmpty();
  }

  /** Returns the name by which every database knows this collation. */
  public String name() {
    return isIcu() ? locale + ICU_SUFFIX : "C";
  }

  /** Returns the key by which texts sort, or null if the texts themselves will do. */
  public TypeKey key() {
    return isIcu() ? new TypeKey(KEY, Words.string(locale), false, null, null).indexed() : null;
  }

  /**
   * Returns ICU's key, which ends with its only zero byte, followed by the text in UTF-8. So the
   * code points break a tie, as in PostgreSQL. Indexes store these bytes.
   */
  public byte[] sortKey(String text) throws InvalidValueException {
    RawCollationKey key =
        collator()
            .getRawCollationKey(text.substring(0, Math.min(text.length(), CHARACTERS_MAX)), null);
    byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
    byte[] bytes = Arrays.copyOf(key.bytes, key.size + utf8.length);
    System.arraycopy(utf8, 0, bytes, key.size, utf8.length);
    return bytes;
  }

  /** Returns the text at the end of a {@link #sortKey}. */
  public static String textOf(byte[] key) {
    int start = 0;
    while (start < key.length && key[start++] != 0) {
      // Skips ICU's key.
    }
    return new String(key, start, key.length - start, StandardCharsets.UTF_8);
  }

  private Collator collator() throws InvalidValueException {
    Collator collator = COLLATORS.get(locale);
    if (collator != null) {
      return collator;
    } else if (!TAG.matcher(locale).matches()) {
      throw invalid(locale);
    }
    try {
      collator = Collator.getInstance(ULocale.forLanguageTag(locale)).freeze();
    } catch (IllegalArgumentException | UnsupportedOperationException wrongOption) {
      throw invalid(locale);
    }
    if (COLLATORS.size() >= COLLATORS_MAX) {
      COLLATORS.clear();
    }
    COLLATORS.put(locale, collator);
    return collator;
  }
}
