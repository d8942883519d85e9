package dev.lockstep.sql.runtime.regex;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.regex.RegexNode.Anchor;
import dev.lockstep.sql.runtime.regex.RegexNode.Capture;
import dev.lockstep.sql.runtime.regex.RegexNode.Choice;
import dev.lockstep.sql.runtime.regex.RegexNode.Lookaround;
import dev.lockstep.sql.runtime.regex.RegexNode.OneOf;
import dev.lockstep.sql.runtime.regex.RegexNode.Preference;
import dev.lockstep.sql.runtime.regex.RegexNode.Repetition;
import dev.lockstep.sql.runtime.regex.RegexNode.Sequence;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.LetterCase;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/** Parses the advanced regular expressions of PostgreSQL (its manual, section 9.7.3). */
final class RegexParser {
  static final int CHARACTERS_MAX = 10_000;
  private static final int DEPTH_MAX = 30;
  private static final int COUNT_MAX = 255;

  private static final Map<String, Anchor> ANCHORS =
      Map.of(
          "\\A",
          Anchor.TEXT_START,
          "\\Z",
          Anchor.TEXT_END,
          "\\m",
          Anchor.WORD_START,
          "[[:<:]]",
          Anchor.WORD_START,
          "\\M",
          Anchor.WORD_END,
          "[[:>:]]",
          Anchor.WORD_END,
          "\\y",
          Anchor.WORD_EDGE,
          "\\Y",
          Anchor.NO_WORD_EDGE);

  private static final List<IntPredicate> SHORTHANDS =
      List.of(
          CharacterClass.DIGIT,
          CharacterClass.SPACE,
          CharacterClass.WORD,
          CharacterClass.DIGIT.negate(),
          CharacterClass.SPACE.negate(),
          CharacterClass.WORD.negate());

  private final String pattern;
  private int position;
  private int depth;
  private int lookarounds;
  private int captures;
  private boolean ignoresCase;
  private boolean stopsAtNewline;
  private boolean anchorsAtNewline;
  private boolean isExpanded;
  private boolean isLiteral;

  RegexParser(String pattern) {
    this.pattern = pattern;
  }

  int captures() {
    return captures;
  }

  RegexNode parse(String flags) throws InvalidValueException {
    if (pattern.length() > CHARACTERS_MAX) {
      throw tooComplex();
    }
    for (int i = 0; i < flags.length(); i++) {
      setFlag(flags.charAt(i), SqlState.INVALID_PARAMETER_VALUE);
    }
    isLiteral = isLiteral || accept("***=");
    if (!isLiteral) {
      accept("***:");
      if (CharacterClass.ALPHA.test(peek(2)) && accept("(?")) {
        while (!accept(")")) {
          setFlag(next(), SqlState.INVALID_REGULAR_EXPRESSION);
        }
      }
    }
    if (isLiteral) {
      return new Sequence(
          pattern.substring(position).codePoints().mapToObj(this::literal).toList());
    }
    RegexNode tree = choice();
    require(position == pattern.length(), "parentheses () not balanced");
    return tree;
  }

  private void setFlag(int flag, SqlState ifUnknown) throws InvalidValueException {
    switch (flag) {
      case 'i', 'c' -> ignoresCase = flag == 'i';
      case 'x', 't' -> isExpanded = flag == 'x';
      case 'q' -> isLiteral = true;
      case 'm', 'n', 'p', 'w', 's' -> {
        stopsAtNewline = flag != 's' && flag != 'w';
        anchorsAtNewline = flag != 's' && flag != 'p';
      }
      case 'b', 'e' -> throw unsupported("the flags b and e", "use the advanced syntax");
      default ->
          throw new InvalidValueException(
              ifUnknown.code(), "invalid regular expression option: " + Character.toString(flag));
    }
  }

  private RegexNode choice() throws InvalidValueException {
    List<RegexNode> branches = new ArrayList<>();
    do {
      List<RegexNode> items = new ArrayList<>();
      for (skipComments(); peek(0) >= 0 && peek(0) != '|' && peek(0) != ')'; skipComments()) {
        RegexNode constraint = constraint();
        items.add(constraint == null ? quantified(atom()) : constraint);
      }
      branches.add(new Sequence(items));
    } while (accept("|"));
    return branches.size() == 1 ? branches.get(0) : new Choice(branches);
  }

  /** Parses an anchor or a lookaround, or returns null. */
  private RegexNode constraint() throws InvalidValueException {
    if (accept("^")) {
      return anchorsAtNewline ? Anchor.LINE_START : Anchor.TEXT_START;
    } else if (accept("$")) {
      return anchorsAtNewline ? Anchor.LINE_END : Anchor.TEXT_END;
    }
    for (Map.Entry<String, Anchor> anchor : ANCHORS.entrySet()) {
      if (accept(anchor.getKey())) {
        return anchor.getValue();
      }
    }
    for (String opening : List.of("(?=", "(?!", "(?<=", "(?<!")) {
      if (accept(opening)) {
        lookarounds++;
        RegexNode body = group();
        lookarounds--;
        return new Lookaround(body, !opening.contains("<"), opening.contains("!"));
      }
    }
    return null;
  }

  private RegexNode atom() throws InvalidValueException {
    require("*+?".indexOf(peek(0)) < 0 && !atBound(), "quantifier operand invalid");
    if (accept("(")) {
      return accept("?:") || lookarounds > 0 ? group() : new Capture(++captures, group());
    } else if (accept("[")) {
      return brackets();
    } else if (accept(".")) {
      return allBut(c -> false);
    }
    IntPredicate shorthand = shorthand();
    return shorthand == null ? literal(character()) : new OneOf(shorthand);
  }

  private RegexNode group() throws InvalidValueException {
    if (++depth > DEPTH_MAX) {
      throw tooComplex();
    }
    RegexNode body = choice();
    require(accept(")"), "parentheses () not balanced");
    depth--;
    return body;
  }

  private RegexNode quantified(RegexNode atom) throws InvalidValueException {
    skipComments();
    if (accept("*")) {
      return new Repetition(atom, 0, Repetition.UNBOUNDED, preference());
    } else if (accept("+")) {
      return new Repetition(atom, 1, Repetition.UNBOUNDED, preference());
    } else if (accept("?")) {
      return new Repetition(atom, 0, 1, preference());
    } else if (!atBound()) {
      return atom;
    }
    position++;
    int min = count();
    boolean isRange = accept(",");
    int max = !isRange ? min : peek(0) == '}' ? Repetition.UNBOUNDED : count();
    require(min <= max && accept("}"), "invalid repetition count");
    Preference preference = preference();
    return new Repetition(atom, min, max, isRange ? preference : Preference.NONE);
  }

  private boolean atBound() {
    return peek(0) == '{' && CharacterClass.DIGIT.test(peek(1));
  }

  private int count() throws InvalidValueException {
    int count = number(10, 1, 6);
    require(count <= COUNT_MAX, "invalid repetition count");
    return count;
  }

  private Preference preference() {
    return accept("?") ? Preference.SHORTEST : Preference.LONGEST;
  }

  private RegexNode brackets() throws InvalidValueException {
    boolean negated = accept("^");
    CharacterSet members = new CharacterSet();
    do {
      IntPredicate named = accept("[:") ? namedClass() : shorthand();
      if (named == null) {
        int first = bracketCharacter();
        int last = atRange() && accept("-") ? bracketCharacter() : first;
        require(first <= last, "invalid character range");
        members.add(first, last);
      } else {
        members.add(named);
      }
      require(!atRange(), "invalid character range");
    } while (!accept("]"));
    return negated ? allBut(withCases(members)) : new OneOf(withCases(members));
  }

  private boolean atRange() {
    return peek(0) == '-' && peek(1) != ']';
  }

  private int bracketCharacter() throws InvalidValueException {
    if (accept("[.") || accept("[=")) {
      throw unsupported("collating elements", "write the character itself");
    }
    require(!accept("[:"), "invalid character range");
    return character();
  }

  private IntPredicate namedClass() throws InvalidValueException {
    int end = pattern.indexOf(":]", position);
    CharacterClass named = end < 0 ? null : CharacterClass.named(pattern.substring(position, end));
    require(named != null, "invalid character class");
    position = end + 2;
    boolean isCase = named == CharacterClass.LOWER || named == CharacterClass.UPPER;
    return ignoresCase && isCase ? CharacterClass.ALPHA : named;
  }

  /** Parses a class such as {@code \d}, or returns null. */
  private IntPredicate shorthand() {
    int index = peek(0) == '\\' ? "dswDSW".indexOf(peek(1)) : -1;
    if (index < 0) {
      return null;
    }
    position += 2;
    return SHORTHANDS.get(index);
  }

  private int character() throws InvalidValueException {
    if (!accept("\\")) {
      return next();
    } else if (peek(0) == '0') {
      return number(8, 1, 3);
    }
    int letter = next();
    int control = "abBefnrtv".indexOf(letter);
    if (control >= 0) {
      return "\007\b\\\033\f\n\r\t\013".charAt(control);
    } else if (CharacterClass.DIGIT.test(letter)) {
      throw unsupported("back references", "compare the groups of regexp_match()");
    }
    return switch (letter) {
      case 'c' -> next() & 0x1f;
      case 'u' -> number(16, 4, 4);
      case 'U' -> number(16, 8, 8);
      case 'x' -> number(16, 1, COUNT_MAX);
      default -> {
        require(letter >= 0x80 || !CharacterClass.ALPHA.test(letter), "invalid escape \\ sequence");
        yield letter;
      }
    };
  }

  private int number(int radix, int digitsMin, int digitsMax) throws InvalidValueException {
    int start = position;
    int value = 0;
    while (position - start < digitsMax
        && HexFormat.isHexDigit(peek(0))
        && HexFormat.fromHexDigit(peek(0)) < radix) {
      value = value * radix + HexFormat.fromHexDigit(next());
      require(value <= Character.MAX_CODE_POINT, "a number is too large");
    }
    require(position - start >= digitsMin, "a digit is missing");
    return value;
  }

  private RegexNode literal(int character) {
    return new OneOf(withCases(c -> c == character));
  }

  private RegexNode allBut(IntPredicate excluded) {
    return new OneOf((stopsAtNewline ? excluded.or(c -> c == '\n') : excluded).negate());
  }

  private IntPredicate withCases(IntPredicate members) {
    return ignoresCase ? members.or(c -> members.test(otherCase(c))) : members;
  }

  /** Returns the partner of a letter. The Kelvin sign has none, because k does not map to it. */
  private static int otherCase(int c) {
    int lower = LetterCase.LOWER.apply(c);
    int other = lower == c ? LetterCase.UPPER.apply(c) : lower;
    return LetterCase.UPPER.apply(other) == c || LetterCase.LOWER.apply(other) == c ? other : c;
  }

  private void skipComments() {
    while (true) {
      if (accept("(?#")) {
        skipPast(')');
      } else if (isExpanded && accept("#")) {
        skipPast('\n');
      } else if (isExpanded && CharacterClass.SPACE.test(peek(0))) {
        position++;
      } else {
        return;
      }
    }
  }

  private void skipPast(char end) {
    int found = pattern.indexOf(end, position);
    position = found < 0 ? pattern.length() : found + 1;
  }

  private int peek(int ahead) {
    return position + ahead < pattern.length() ? pattern.charAt(position + ahead) : -1;
  }

  private int next() throws InvalidValueException {
    require(position < pattern.length(), "it ends inside brackets or an escape");
    int c = pattern.codePointAt(position);
    position += Character.charCount(c);
    return c;
  }

  private boolean accept(String text) {
    boolean found = pattern.startsWith(text, position);
    position += found ? text.length() : 0;
    return found;
  }

  private static void require(boolean condition, String problem) throws InvalidValueException {
    if (!condition) {
      throw new InvalidValueException(
          SqlState.INVALID_REGULAR_EXPRESSION.code(), "invalid regular expression: " + problem);
    }
  }

  static InvalidValueException tooComplex() {
    return new InvalidValueException(
        SqlState.INVALID_REGULAR_EXPRESSION.code(),
        "the regular expression is too complex; split it, or repeat less");
  }

  private static InvalidValueException unsupported(String feature, String remedy) {
    return new InvalidValueException(
        Refusal.UNSUPPORTED, feature + " are not supported in regular expressions; " + remedy);
  }
}
