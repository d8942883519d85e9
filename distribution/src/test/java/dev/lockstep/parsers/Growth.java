package dev.lockstep.parsers;

/** Compares what a parser does for a text with what it does for one that is ten times as long. */
final class Growth {
  static final CountedClasses CLASSES = new CountedClasses();
  private static final int TIMES = 250;

  private Growth() {}

  /** Reads a text, and may refuse it. */
  interface Parser {
    void read(String text) throws Exception;
  }

  /** Fails if ten times the length costs more than twelve times the steps. */
  static void check(RepeatedText text, Parser parser) throws Exception {
    // Once before, so that what is made for all texts is not counted.
    steps(parser, text.times(2), Long.MAX_VALUE);
    long few = steps(parser, text.times(TIMES), Long.MAX_VALUE);
    steps(parser, text.times(10 * TIMES), 12 * few);
  }

  private static long steps(Parser parser, String text, long max) throws Exception {
    Steps.begin(max);
    try {
      parser.read(text);
    } finally {
      Steps.end();
    }
    return Steps.end();
  }
}
