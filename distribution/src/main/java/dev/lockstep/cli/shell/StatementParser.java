package dev.lockstep.cli.shell;

import dev.lockstep.sql.syntax.text.StatementSplitter;
import java.util.List;
import org.jline.reader.CompletingParsedLine;
import org.jline.reader.EOFError;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser;

/** Tells the line editor when a statement is complete, and which word to auto-complete. */
final class StatementParser implements Parser {

  /** The input and the word before the cursor. A dotted name counts as one word. */
  private record Line(String line, int cursor, String word) implements CompletingParsedLine {
    @Override
    public int wordCursor() {
      return word.length();
    }

    @Override
    public int wordIndex() {
      return 0;
    }

    @Override
    public List<String> words() {
      return List.of(word);
    }

    /** Returns the completion candidate unchanged, because candidates need no escaping. */
    @Override
    public CharSequence escape(CharSequence candidate, boolean complete) {
      return candidate;
    }

    @Override
    public int rawWordCursor() {
      return word.length();
    }

    @Override
    public int rawWordLength() {
      return word.length();
    }
  }

  @Override
  public ParsedLine parse(String line, int cursor, ParseContext context) {
    if (context == ParseContext.ACCEPT_LINE && !isWhole(line)) {
      throw new EOFError(-1, -1, "the statement has no semicolon yet");
    }
    int start = cursor;
    while (start > 0 && isNamePart(line.charAt(start - 1))) {
      start--;
    }
    return new Line(line, cursor, line.substring(start, cursor));
  }

  static boolean isWhole(String text) {
    return text.isBlank()
        || ScriptReader.isCommand(text)
        || Commands.ofWord(text) != null
        || StatementSplitter.split(text.substring(StatementSplitter.endedLength(text))).isEmpty();
  }

  private static boolean isNamePart(char character) {
    return Character.isLetterOrDigit(character)
        || character == '_'
        || character == '.'
        || character == '\\'
        || character == '?';
  }

  @Override
  public boolean isEscapeChar(char character) {
    return false;
  }
}
