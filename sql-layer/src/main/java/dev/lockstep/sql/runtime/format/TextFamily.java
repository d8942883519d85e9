package dev.lockstep.sql.runtime.format;

import static dev.lockstep.sql.runtime.compute.FunctionFamily.VARIADIC;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.integer;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.invalid;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.text;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.compute.FunctionFamily;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.regex.CharacterClass;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.LetterCase;
import dev.lockstep.sql.runtime.value.SessionZone;
import dev.lockstep.sql.runtime.value.Timestamps;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDateTime;
import java.util.HexFormat;

/** The Java functions that build texts or read values from them. */
public final class TextFamily {
  /** Referenced here so that its table is loaded before a statement can fill the heap. */
  private static final CharacterClass IN_WORD = CharacterClass.ALNUM;

  public static final FunctionFamily FUNCTIONS =
      new FunctionFamily()
          .since(4)
          .strict("lockstep_initcap", 1, a -> capitalized(text(a[0])))
          .strict("lockstep_md5", 1, a -> md5(a[0]))
          .strict("lockstep_split_part", 3, a -> field(text(a[0]), text(a[1]), integer(a[2])))
          .strict("lockstep_translate", 3, a -> translate(text(a[0]), text(a[1]), text(a[2])))
          .strict("lockstep_to_hex", 1, a -> Long.toHexString(Decimals.of(a[0]).longValue()))
          .strict("lockstep_quote_ident", 1, a -> TextTemplate.identifier(text(a[0])))
          .strict("lockstep_quote_literal", 1, a -> TextTemplate.literal(a[0]))
          .scalar("lockstep_format", VARIADIC, TextTemplate::format)
          .strict("lockstep_to_char", 2, TextFamily::toChar)
          .strict(
              "lockstep_instant_to_char",
              2,
              a -> DateTemplate.of(text(a[1])).format(text(a[0]), "UTC"))
          .strict("lockstep_float_to_char", 2, a -> NumberTemplate.of(text(a[1])).formatFloat(a[0]))
          .strict("lockstep_to_number", 2, a -> NumberTemplate.of(text(a[1])).parse(text(a[0])))
          .strict("lockstep_to_date", 2, a -> new DateReader(text(a[0]), text(a[1])).date())
          .strict(
              "lockstep_to_timestamp",
              2,
              a -> toTimestamp(text(a[0]), text(a[1]), new SessionZone(null)))
          .since(5)
          .strict("lockstep_hashtext", 1, a -> (int) TextHash.of(text(a[0]), 0))
          .strict(
              "lockstep_hashtextextended",
              2,
              a -> TextHash.of(text(a[0]), Decimals.of(a[1]).longValue()))
          .since(FirstFormat.LONG_DECIMALS)
          .strict(
              "lockstep_decimal_to_char",
              2,
              a -> NumberTemplate.of(text(a[1])).format(Decimals.of(a[0])))
          .since(FirstFormat.BYTE_SIZES)
          .strict("lockstep_pg_size_pretty", 1, a -> ByteSizes.pretty(Decimals.of(a[0])));

  /** Bounds the product of a text's length and the length of what is searched in it. */
  private static final long COMPARISONS_MAX = 1L << 32;

  private TextFamily() {}

  /** Formats an instant. Its zone has no abbreviations, so TZ shows the offset. */
  public static String toChar(LocalDateTime instant, String template, SessionZone zone)
      throws InvalidValueException {
    int offset = zone.offsetAt(instant);
    String name = zone.isUtc() ? "UTC" : SessionZone.offsetText(offset, false);
    return DateTemplate.of(template).format(Timestamps.text(zone.toLocal(instant)), name, offset);
  }

  public static String toTimestamp(String text, String template, SessionZone zone)
      throws InvalidValueException {
    return new DateReader(text, template).instant(zone);
  }

  private static String toChar(Object[] a) throws InvalidValueException {
    return a[0] instanceof Number
        ? NumberTemplate.of(text(a[1])).format(Decimals.of(a[0]))
        : DateTemplate.of(text(a[1])).format(text(a[0]), "");
  }

  static String capitalized(String text) {
    StringBuilder result = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i = text.offsetByCodePoints(i, 1)) {
      boolean inWord = i > 0 && IN_WORD.test(text.codePointBefore(i));
      result.appendCodePoint(
          (inWord ? LetterCase.LOWER : LetterCase.UPPER).apply(text.codePointAt(i)));
    }
    return result.toString();
  }

  private static String md5(Object value) throws InvalidValueException {
    byte[] bytes =
        value instanceof byte[] blob ? blob : text(value).getBytes(StandardCharsets.UTF_8);
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(bytes));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String field(String text, String delimiter, int number)
      throws InvalidValueException {
    checkSearch(text, delimiter);
    if (number == 0) {
      throw invalid("field position must not be zero");
    } else if (delimiter.isEmpty()) {
      return Math.abs(number) == 1 ? text : "";
    }
    int skipped = number - 1;
    if (number < 0) {
      int delimiters = (text.length() - text.replace(delimiter, "").length()) / delimiter.length();
      skipped = delimiters + 1 + number;
    }
    int start = 0;
    int end = text.indexOf(delimiter);
    for (; skipped > 0 && end >= 0; skipped--) {
      start = end + delimiter.length();
      end = text.indexOf(delimiter, start);
    }
    return skipped == 0 ? text.substring(start, end < 0 ? text.length() : end) : "";
  }

  private static String translate(String text, String from, String to)
      throws InvalidValueException {
    checkSearch(text, from);
    int replacements = to.codePointCount(0, to.length());
    StringBuilder result = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i = text.offsetByCodePoints(i, 1)) {
      int found = from.indexOf(text.codePointAt(i));
      int index = found < 0 ? -1 : from.codePointCount(0, found);
      if (index < replacements) {
        result.appendCodePoint(
            index < 0 ? text.codePointAt(i) : to.codePointAt(to.offsetByCodePoints(0, index)));
      }
    }
    return result.toString();
  }

  private static void checkSearch(String text, String searched) throws InvalidValueException {
    if ((long) text.length() * searched.length() > COMPARISONS_MAX) {
      throw new InvalidValueException(
          SqlState.PROGRAM_LIMIT_EXCEEDED.code(),
          "the texts are too long to search one in the other");
    }
  }
}
