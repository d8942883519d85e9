package dev.lockstep.sql.runtime.format;

import dev.lockstep.sql.runtime.compute.FunctionFamily;
import dev.lockstep.sql.runtime.compute.ParseCache;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.regex.CharacterClass;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.regex.Pattern;

/** A template of {@code to_char} and {@code to_number} for numbers, such as {@code FM9,990.00}. */
final class NumberTemplate {
  private static final Pattern KEYWORD =
      Pattern.compile(TemplateElement.inBothCases("EEEE|FM|MI|PL|PR|RN|SG|SP|TH|[90.,BCDGLSV]"));
  private static final Pattern SUPPORTED = Pattern.compile("|FM|MI|PR|SG|[90.,DGS]");
  private static final ParseCache<String, NumberTemplate> CACHE =
      new ParseCache<>(NumberTemplate::new);

  private final List<TemplateElement> elements;

  /** The template's digits and its point, such as {@code 9990.00}. */
  private final String places;

  private final int wholeDigits;
  private final int scale;

  /** What stands for an unused place: a blank, or nothing after FM. */
  private String blank = " ";

  private String signKeyword = "";
  private boolean signTrails;

  static NumberTemplate of(String template) throws InvalidValueException {
    return CACHE.get(template);
  }

  private NumberTemplate(String template) throws InvalidValueException {
    elements = TemplateElement.split(template, KEYWORD);
    StringBuilder found = new StringBuilder();
    int signPlace = 0;
    for (TemplateElement element : elements) {
      String keyword = element.keyword().equals("D") ? "." : element.keyword();
      boolean isSign = List.of("S", "MI", "SG", "PR").contains(keyword);
      if (!SUPPORTED.matcher(keyword).matches()
          || (isSign && !signKeyword.isEmpty())
          || (keyword.equals(".") && found.indexOf(".") >= 0)) {
        throw element.unsupported("to_number() or to_char");
      } else if (isSign) {
        signKeyword = keyword;
        signPlace = found.length();
      } else if (keyword.equals("FM")) {
        blank = "";
      } else if ("90.".contains(keyword)) {
        found.append(keyword);
      }
    }
    places = found.toString();
    wholeDigits = (places + ".").indexOf('.');
    scale = Math.max(0, places.length() - wholeDigits - 1);
    signTrails = signPlace >= wholeDigits;
    if (places.endsWith(".")) {
      throw FunctionFamily.invalid("the template needs a digit after its decimal point");
    }
  }

  String format(BigDecimal number) {
    BigDecimal rounded = number.setScale(scale, RoundingMode.HALF_UP);
    return format(rounded.abs(), rounded.signum() < 0);
  }

  /** Formats a floating-point number, which is rounded by its binary value and keeps its sign. */
  String formatFloat(Object value) throws InvalidValueException {
    BigDecimal number =
        value instanceof Double real && Double.isFinite(real)
            ? new BigDecimal(real)
            : Decimals.of(value);
    BigDecimal rounded = number.abs().setScale(scale, RoundingMode.HALF_EVEN);
    if (scale > 0 && Math.max(rounded.precision(), scale + 1) > Decimals.DIGITS_MAX) {
      throw new InvalidValueException(
          Refusal.UNSUPPORTED, "to_char() shows at most 15 digits of a float; cast it to NUMERIC");
    }
    return format(rounded, number.signum() < 0);
  }

  private String format(BigDecimal magnitude, boolean negative) {
    String digits = aligned(magnitude.toPlainString());
    int first = digits.length() - digits.stripLeading().length();
    int last = digits.stripTrailing().length() - 1;
    StringBuilder result = new StringBuilder();
    int place = 0;
    for (TemplateElement element : elements) {
      switch (element.keyword()) {
        case "9", "0", ".", "D" -> {
          result
              .append(place == first ? leadingSign(negative) : "")
              .append(digits.substring(place, place + 1).replace(" ", blank))
              .append(place == last ? trailingSign(negative) : "");
          place++;
        }
        case ",", "G" -> result.append(place > first && place <= last + 1 ? "," : blank);
        case "MI" -> result.append(negative ? "-" : blank);
        case "SG" -> result.append(negative ? "-" : "+");
        case "" -> result.append(element.text());
        default -> {}
      }
    }
    return result.toString();
  }

  /** Returns one character for each of the {@link #places}, with blanks for the unused ones. */
  private String aligned(String number) {
    if (number.length() > places.length()) {
      return places.replaceAll("\\d", "#");
    }
    char[] digits = ("0".repeat(places.length() - number.length()) + number).toCharArray();
    for (int i = digits.length - 1;
        blank.isEmpty() && i > wholeDigits && isOptional(digits, i);
        i--) {
      digits[i] = ' ';
    }
    // The zero before the point stays only if no digit follows it.
    int end = scale > 0 && digits[wholeDigits + 1] != ' ' ? wholeDigits : wholeDigits - 1;
    for (int i = 0; i < end && isOptional(digits, i); i++) {
      digits[i] = ' ';
    }
    return new String(digits);
  }

  private boolean isOptional(char[] digits, int place) {
    return digits[place] == '0' && places.charAt(place) == '9';
  }

  private String leadingSign(boolean negative) {
    return switch (signKeyword) {
      case "" -> negative ? "-" : blank;
      case "PR" -> negative ? "<" : blank;
      case "S" -> signTrails ? "" : negative ? "-" : "+";
      default -> "";
    };
  }

  private String trailingSign(boolean negative) {
    return switch (signKeyword) {
      case "PR" -> negative ? ">" : blank;
      case "S" -> !signTrails ? "" : negative ? "-" : "+";
      default -> "";
    };
  }

  /**
   * Reads a number. Each place takes one character, and ignores it unless it belongs to a number.
   */
  Object parse(String text) throws InvalidValueException {
    StringBuilder number = new StringBuilder();
    boolean negative = false;
    int position = 0;
    for (TemplateElement element : elements) {
      switch (element.keyword()) {
        case "9", "0", ".", "D" -> {
          position += at(text, position, " ") ? 1 : 0;
          if (number.isEmpty() && at(text, position, "+-")) {
            negative |= at(text, position++, "-");
          }
          if (at(text, position, "0123456789")
              || (at(text, position, ".") && scale > 0 && number.indexOf(".") < 0)) {
            number.append(text.charAt(position));
            negative |= signKeyword.equals("S") && at(text, position + 1, "-");
          } else if (position < text.length()
              && !CharacterClass.ASCII.test(text.charAt(position))) {
            throw new InvalidValueException(
                InvalidValueException.INVALID_TEXT, "the text does not fit the template");
          }
          position++;
        }
        case ",", "G" -> position += !blank.isEmpty() && at(text, position, ",") ? 1 : 0;
        case "" -> position++;
        case "S", "FM" -> {}
        default -> throw element.unsupported("to_number");
      }
    }
    if (elements.isEmpty()) {
      return null;
    }
    BigDecimal value = Decimals.of(number.toString()).setScale(scale, RoundingMode.DOWN);
    if (value.signum() != 0 && value.precision() - scale > wholeDigits) {
      throw new InvalidValueException(
          InvalidValueException.OUT_OF_RANGE, "the number has more digits than the template");
    }
    return Decimals.stored(negative ? value.negate() : value);
  }

  private static boolean at(String text, int position, String characters) {
    return position < text.length() && characters.indexOf(text.charAt(position)) >= 0;
  }
}
