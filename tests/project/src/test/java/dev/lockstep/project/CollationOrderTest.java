package dev.lockstep.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.runtime.value.Collation;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/**
 * Indexes store ICU's sort keys, so the keys must never change. Another version of ICU gives other
 * keys, and would need a new function beside the old one. This test is not in {@code sql-layer},
 * because it must see that module's jar, which holds only a part of ICU.
 */
final class CollationOrderTest {
  private static final String CONTRACTIONS = "aa ch cs dz gy ll ng ae côté coté a-b a10 a9 Ab aB";

  private static final List<String> VARIANTS =
      List.of(
          "de-AT-u-co-phonebk",
          "de@collation=phonebook",
          "en@colNumeric=yes",
          "en-US-u-va-posix",
          "es-u-co-trad",
          "fr-CA",
          "sr-Latn",
          "und-u-co-emoji",
          "und-u-ka-shifted-kv-symbol",
          "und-u-kf-upper-kn",
          "und-u-kk-kr-grek-latn",
          "und-u-ks-identic",
          "und-u-ks-level2",
          "zh-TW");

  @Test
  void keysOfAllCharactersAreThoseOfFormat6() throws Exception {
    assertThat(digest(List.of("und", "ja", "ko", "zh"), 0x32000))
        .isEqualTo("7265e1630fb1e2d86b72b06fa4ea4e3f");
  }

  @Test
  void keysOfAllLanguagesAreThoseOfFormat6() throws Exception {
    List<String> locales = new ArrayList<>(VARIANTS);
    for (char first = 'a'; first <= 'z'; first++) {
      for (char second = 'a'; second <= 'z'; second++) {
        locales.add("" + first + second);
      }
    }
    locales.removeIf(locale -> !exists(locale) && !VARIANTS.contains(locale));

    assertThat(digest(locales, 0x2000)).isEqualTo("fa73c72eda01f9ddf0483a05a47feed5");
  }

  @Test
  void localeOfTheProcessChangesNoKey() throws Exception {
    Locale before = Locale.getDefault();
    Locale.setDefault(Locale.forLanguageTag("sv"));
    try {
      // Volapük has no order of its own, and no other test has asked for it with this region.
      assertThat(Collation.ofLocale("vo-CH").sortKey("ö"))
          .isEqualTo(Collation.ofLocale("und").sortKey("ö"))
          .isNotEqualTo(Collation.ofLocale("sv").sortKey("ö"));
    } finally {
      Locale.setDefault(before);
    }
  }

  @Test
  void keyOfALongTextHasAllOfIt() throws Exception {
    String text = "a\0" + "é".repeat(100_000);

    byte[] key = Collation.ofLocale("und").sortKey(text);

    assertThat(Collation.textOf(key)).isEqualTo(text);
    assertThat(key.length).isLessThan(300_000);
  }

  @Test
  void wrongLocalesAreRefused() {
    for (String locale : List.of("klingon", "de'", "en-", "en-u-ks-wrong", "en-u-kr-wrong")) {
      assertThatThrownBy(() -> Collation.ofLocale(locale), locale)
          .isInstanceOf(InvalidValueException.class);
    }
  }

  private static boolean exists(String locale) {
    try {
      return Collation.ofLocale(locale).isIcu();
    } catch (InvalidValueException e) {
      return false;
    }
  }

  private static String digest(List<String> locales, int codePointsEnd) throws Exception {
    List<String> texts = new ArrayList<>(List.of(CONTRACTIONS));
    for (int start = 0; start < codePointsEnd; start += 0x800) {
      StringBuilder text = new StringBuilder();
      for (int i = start; i < start + 0x800 && start != Character.MIN_SURROGATE; i++) {
        text.appendCodePoint(i);
      }
      texts.add(text.toString());
    }
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    for (String locale : locales) {
      Collation collation = Collation.ofLocale(locale);
      for (String text : texts) {
        digest.update(collation.sortKey(text));
      }
    }
    return HexFormat.of().formatHex(digest.digest(), 0, 16);
  }
}
