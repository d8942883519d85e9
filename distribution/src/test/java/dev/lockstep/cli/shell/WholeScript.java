package dev.lockstep.cli.shell;

import java.io.IOException;
import java.io.StringReader;

/** Reads a script to its end. */
final class WholeScript {
  private WholeScript() {}

  static void read(String text) throws IOException {
    try (ScriptReader script = new ScriptReader(new StringReader(text))) {
      while (script.next() != null) {
        // Only read.
      }
    }
  }
}
