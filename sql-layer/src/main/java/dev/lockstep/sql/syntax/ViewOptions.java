package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The options of a view, which SQLite lacks. The written text has {@code WITH (…)} before AS, and
 * the stored form has that clause in a comment after AS.
 */
public record ViewOptions(List<ViewOption> all) {
  public static final ViewOptions NONE = new ViewOptions(List.of());

  private static final String MARK_START = " /*format 7:";
  private static final Pattern MARK =
      Pattern.compile(Pattern.quote(MARK_START) + " WITH \\((\\w+=\\w+(?:, \\w+=\\w+)?)\\)\\*/");

  public ViewOptions {
    all = List.copyOf(all);
  }

  /** Returns the options in a stored form. Only a view can have any. */
  public static ViewOptions ofStored(String definition) {
    if (!definition.startsWith("CREATE VIEW") || !definition.contains(MARK_START)) {
      return NONE;
    }
    Words words = Words.of(definition);
    Matcher mark = markAfter(indexOfAs(words), words);
    return mark.lookingAt()
        ? new ViewOptions(
            Arrays.stream(mark.group(1).split(", "))
                .map(option -> option.split("=", 2))
                .map(sides -> new ViewOption(sides[0], sides[1]))
                .toList())
        : NONE;
  }

  /** Whether the view reads its tables with the rights of its reader, not those of its owner. */
  public boolean isSecurityInvoker() {
    return all.stream()
        .anyMatch(
            each -> each.name().equals(ViewOption.INVOKER) && Boolean.TRUE.equals(each.truth()));
  }

  /** Returns {@code WITH (…)} with a blank before it, or nothing if there are no options. */
  public String clause() {
    return all.isEmpty()
        ? ""
        : all.stream().map(ViewOption::text).collect(Collectors.joining(", ", " WITH (", ")"));
  }

  /** Returns a CREATE VIEW with these options in the stored form, in place of its own. */
  public String storedIn(String createView) {
    return replaced(createView, "", all.isEmpty() ? "" : MARK_START + clause() + "*/");
  }

  /** Returns a CREATE VIEW with these options in the written form, in place of its own. */
  public String writtenIn(String createView) {
    return replaced(createView, clause(), "");
  }

  private static String replaced(String createView, String beforeAs, String afterAs) {
    Words words = Words.of(createView);
    int as = indexOfAs(words);
    int with = indexAfterColumns(words);
    String head = createView.substring(0, words.tokens().get(with).start());
    String clause = beforeAs.isEmpty() ? "" : beforeAs.substring(1) + " ";
    Matcher mark = markAfter(as, words);
    SqlToken word = words.tokens().get(as);
    String query = createView.substring(mark.lookingAt() ? mark.end() : word.end());
    return head + clause + new Span(word.start(), word.end()).in(createView) + afterAs + query;
  }

  private static Matcher markAfter(int token, Words words) {
    return MARK.matcher(words.sql()).region(words.tokens().get(token).end(), words.sql().length());
  }

  private static int indexOfAs(Words words) {
    int next = indexAfterColumns(words);
    return words.are(next, "WITH") ? words.close(next + 1) + 1 : next;
  }

  private static int indexAfterColumns(Words words) {
    int name = 1;
    while (!words.are(name - 1, "VIEW")) {
      name++;
    }
    int next = words.afterName(words.are(name, "IF", "NOT", "EXISTS") ? name + 3 : name);
    return words.isSymbol(next, '(') ? words.close(next) + 1 : next;
  }

  /** Parses a list in parentheses. An option without a value is true, except after RESET. */
  static List<ViewOption> parse(TokenCursor tokens, boolean resets) throws StatementException {
    return tokens.listInParentheses(() -> {
      String name = SqlNames.lower(tokens.anyName());
      if (resets || !tokens.accept("=")) {
        return new ViewOption(name, resets ? null : "true");
      }
      boolean isWord = tokens.type() == SqlToken.Type.WORD;
      return new ViewOption(name, isWord ? SqlNames.lower(tokens.next()) : tokens.next());
    });
  }

  /** Whether {@code SET (…)} or {@code RESET (…)} is next, and names an option of views. */
  static boolean areChangedAt(TokenCursor tokens) {
    if (!tokens.at("SET", "(") && !tokens.at("RESET", "(")) {
      return false;
    }
    for (int ahead = 2; ahead < tokens.afterGroup(1); ahead++) {
      if (List.of(ViewOption.BARRIER, ViewOption.INVOKER, ViewOption.CHECK)
          .contains(tokens.nameAt(ahead))) {
        return true;
      }
    }
    return false;
  }
}
