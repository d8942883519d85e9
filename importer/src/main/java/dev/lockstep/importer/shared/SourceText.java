package dev.lockstep.importer.shared;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntPredicate;

/** Reads a text file character by character, tracking the line and column. Not thread-safe. */
public final class SourceText implements AutoCloseable {
  private static final int MARK_BYTES_MAX = 3;
  private static final int BUFFER_CHARS = 8_192;

  private final Path file;
  private final Charset charset;
  private final Reader in;

  /** Takes the place of a BufferedReader, which would acquire its lock for every character. */
  private final char[] buffer = new char[BUFFER_CHARS];

  private int buffered;
  private int position;
  private int ahead;
  private long line = 1;
  private int column = 1;
  private long chars;

  /**
   * Opens the file.
   *
   * @param otherwise the encoding to use unless the file's first bytes indicate UTF-8 or UTF-16
   */
  public SourceText(Path file, Charset otherwise) throws IOException, ImportException {
    this.file = file;
    InputStream bytes = new BufferedInputStream(Files.newInputStream(file));
    try {
      bytes.mark(MARK_BYTES_MAX);
      byte[] head = bytes.readNBytes(MARK_BYTES_MAX);
      bytes.reset();
      charset = marked(head, otherwise);
      in = new InputStreamReader(bytes, charset.newDecoder());
      ahead = read();
      if (ahead == '\uFEFF') {
        ahead = read();
      }
    } catch (IOException | ImportException e) {
      bytes.close();
      throw e;
    }
  }

  private static Charset marked(byte[] head, Charset otherwise) {
    int first = head.length < 2 ? 0 : (head[0] & 0xFF) << 8 | head[1] & 0xFF;
    return switch (first) {
      case 0xFEFF -> StandardCharsets.UTF_16BE;
      case 0xFFFE -> StandardCharsets.UTF_16LE;
      case 0xEFBB -> StandardCharsets.UTF_8;
      // There is no byte order mark. In UTF-16, one of the two bytes of a Latin letter is zero, so
      // a zero byte reveals both that encoding and its byte order.
      default ->
          first == 0
              ? otherwise
              : (first & 0xFF) == 0
                  ? StandardCharsets.UTF_16LE
                  : first >> 8 == 0 ? StandardCharsets.UTF_16BE : otherwise;
    };
  }

  private int read() throws IOException, ImportException {
    try {
      if (position == buffered) {
        buffered = Math.max(0, in.read(buffer));
        position = 0;
      }
      return buffered == 0 ? -1 : buffer[position++];
    } catch (CharacterCodingException e) {
      throw new ImportException(EncodingAdvice.of(file, charset), e);
    }
  }

  /** Returns the next character without consuming it, or -1 at the end. */
  public int ahead() {
    return ahead;
  }

  public int take() throws IOException, ImportException {
    int taken = ahead;
    ahead = read();
    chars++;
    column++;
    if (taken == '\n' || taken == '\r' && ahead != '\n') {
      line++;
      column = 1;
    }
    return taken;
  }

  /** Takes characters up to and including the first that passes the test, or up to the end. */
  public String takeThrough(IntPredicate isLast) throws IOException, ImportException {
    StringBuilder text = new StringBuilder();
    boolean isDone = false;
    while (!isDone && ahead >= 0) {
      isDone = isLast.test(ahead);
      text.append((char) take());
    }
    return text.toString();
  }

  /** The place of the next character. */
  public SourcePosition place() {
    return new SourcePosition(file, line, column);
  }

  /** Returns the charset for converting a string literal from the file back into binary data. */
  public Charset byteCharset() {
    return charset.name().startsWith("UTF-") ? StandardCharsets.UTF_8 : charset;
  }

  /** The number of characters read so far, for the progress line. */
  public long chars() {
    return chars;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
