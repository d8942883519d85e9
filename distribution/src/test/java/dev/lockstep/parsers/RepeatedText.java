package dev.lockstep.parsers;

import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** A text that can be made as long as one likes. */
record RepeatedText(String before, String piece, String after) {
  /** Texts of some of these pieces. */
  static Arbitrary<RepeatedText> of(String... pieces) {
    Arbitrary<String> some = Arbitraries.of(pieces);
    return Combinators.combine(
            some.list().ofMaxSize(3).map(all -> String.join("", all)),
            some.list().ofMinSize(1).ofMaxSize(3).map(all -> String.join("", all)),
            some.list().ofMaxSize(2).map(all -> String.join("", all)))
        .as(RepeatedText::new);
  }

  String times(int count) {
    return before + piece.repeat(count) + after;
  }

  @Override
  public String toString() {
    return "'" + before + "', then again and again '" + piece + "', then '" + after + "'";
  }
}
