package dev.lockstep.importer.shared;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Helps the user identify a file's encoding by showing the first undecodable line in several
 * single-byte encodings. The choice cannot be automatic, because those encodings accept any bytes.
 */
final class EncodingAdvice {
  private static final List<String> CODE_PAGES =
      List.of("windows-1252", "windows-1250", "windows-1251");

  private static final int LINE_BYTES_MAX = 1 << 20;
  private static final int SHOWN_CHARS = 12;

  private EncodingAdvice() {}

  /**
   * Returns an error message that says where the file cannot be decoded and suggests {@code
   * --encoding}.
   */
  static String of(Path file, Charset charset) throws IOException {
    String advice = "; name its encoding, such as --encoding windows-1252 or UTF-16LE";
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      ByteArrayOutputStream line = new ByteArrayOutputStream();
      long number = 1;
      for (int next = in.read(); next >= 0 && line.size() < LINE_BYTES_MAX; next = in.read()) {
        line.write(next);
        if (next == '\n') {
          if (!isIn(charset, line.toByteArray())) {
            break;
          }
          line.reset();
          number++;
        }
      }
      byte[] bytes = line.toByteArray();
      return isIn(charset, bytes)
          ? file + " is not in " + charset + advice
          : file + ":" + number + ": this line is not in " + charset + advice + shown(bytes);
    }
  }

  private static boolean isIn(Charset charset, byte[] bytes) {
    try {
      charset.newDecoder().decode(ByteBuffer.wrap(bytes));
      return true;
    } catch (CharacterCodingException e) {
      return false;
    }
  }

  private static String shown(byte[] line) {
    int first = 0;
    while (first < line.length - 1 && line[first] >= 0) {
      first++;
    }
    int from = Math.max(0, first - SHOWN_CHARS);
    int length = Math.min(line.length, first + SHOWN_CHARS) - from;
    List<String> ways = new ArrayList<>();
    for (String page : CODE_PAGES) {
      if (Charset.isSupported(page)) {
        String text = new String(line, from, length, Charset.forName(page));
        ways.add(page + " reads '" + text.replaceAll("\\p{Cntrl}", " ").strip() + "'");
      }
    }
    return ways.isEmpty() ? "" : " (" + String.join(", ", ways) + ")";
  }
}
