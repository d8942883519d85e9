package dev.lockstep.sql.runtime.regex;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** The named classes such as {@code [:alpha:]}, by a fixed Unicode table. */
public enum CharacterClass implements IntPredicate {
  ALNUM,
  ALPHA,
  ASCII,
  BLANK,
  CNTRL,
  DIGIT,
  GRAPH,
  LOWER,
  PRINT,
  PUNCT,
  SPACE,
  UPPER,
  WORD,
  XDIGIT;

  private static final Map<CharacterClass, BitSet> TABLES = read();

  @Override
  public boolean test(int c) {
    return switch (this) {
      case ALPHA, LOWER, UPPER -> c >= 0 && TABLES.get(this).get(c);
      case ALNUM -> DIGIT.test(c) || ALPHA.test(c);
      case ASCII -> c < 0x80;
      case BLANK -> c == ' ' || c == '\t';
      case CNTRL -> c < ' ' || (c >= 0x7f && c <= 0x9f);
      case DIGIT -> c >= '0' && c <= '9';
      case GRAPH -> PRINT.test(c) && !SPACE.test(c);
      case PRINT -> !CNTRL.test(c) && c != 0x2028 && c != 0x2029;
      case PUNCT -> GRAPH.test(c) && !ALNUM.test(c);
      case SPACE ->
          " \t\n\013\f\r\u1680\u2028\u2029\u205f\u3000".indexOf(c) >= 0
              || (c >= 0x2000 && c <= 0x200a && c != 0x2007);
      case WORD -> c == '_' || ALNUM.test(c);
      case XDIGIT -> HexFormat.isHexDigit(c);
    };
  }

  /** Returns the class with this lower-case name, or null. */
  static CharacterClass named(String name) {
    return Stream.of(values())
        .filter(each -> SqlNames.lower(each.name()).equals(name))
        .findAny()
        .orElse(null);
  }

  private static Map<CharacterClass, BitSet> read() {
    Map<CharacterClass, BitSet> tables =
        Map.of(ALPHA, new BitSet(), LOWER, new BitSet(), UPPER, new BitSet());
    try (InputStream file = CharacterClass.class.getResourceAsStream("character-classes.txt")) {
      for (String line :
          new String(file.readAllBytes(), StandardCharsets.UTF_8).lines().skip(1).toList()) {
        String[] fields = line.split(" ", -1);
        BitSet table = tables.get(named(fields[0]));
        for (int i = 1; i < fields.length; i++) {
          String[] ends = fields[i].split("-", -1);
          table.set(Integer.parseInt(ends[0], 16), Integer.parseInt(ends[ends.length - 1], 16) + 1);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return tables;
  }
}
