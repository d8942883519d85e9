package dev.lockstep.importer.postgres;

import dev.lockstep.importer.dialect.DumpToken;
import dev.lockstep.importer.dialect.DumpTokens;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Undoes the few spellings of a dump that a node does not read in an import. */
final class DumpSpellings {
  /**
   * The types and operator classes that {@code --quote-all-identifiers} quotes, as it does index
   * methods.
   */
  private static final Pattern QUOTED_WORD = Pattern.compile("\"(?:uuid|date|[a-z0-9_]+_ops)\"");

  private DumpSpellings() {}

  static DumpTokens undo(DumpTokens statement) {
    List<DumpToken> out = new ArrayList<>();
    DumpTokens in = statement.copy();
    while (!in.isEnd()) {
      if (in.peek(3).is(".") && in.skip("OPERATOR", "(")) {
        // OPERATOR(public.=) is the = of an extension's type, such as citext.
        in.skipPast(".");
        out.add(in.take().withSpace(true));
        out.addAll(in.until(")").toList());
        in.take();
      } else if (in.isAt("INDEX") && in.peek(1).is("CONCURRENTLY")) {
        // An import creates its indexes in a transaction.
        out.add(in.take());
        in.take();
      } else if (in.isAt("(") && in.peek(1).text().equals("now") && isOldClock(in.copy())) {
        in.group();
        in.take();
        out.addAll(DumpTokens.words(takeClock(in)).toList());
      } else {
        DumpToken token = in.take();
        boolean followsUsing = !out.isEmpty() && out.get(out.size() - 1).is("USING");
        boolean isWord =
            QUOTED_WORD.matcher(token.sql()).matches()
                || (followsUsing && token.sql().matches("\"[a-z]+\""));
        out.add(
            isWord
                ? new DumpToken(DumpToken.Type.WORD, token.text(), token.followsSpace())
                : token);
      }
    }
    return DumpTokens.of(out);
  }

  /** Before version 10, CURRENT_DATE was dumped as {@code ('now'::text)::date}, and so on. */
  private static boolean isOldClock(DumpTokens in) {
    return in.group().toString().equals("'now'::text")
        && in.skip("::")
        && in.isAt("date", "time", "timestamp");
  }

  private static String takeClock(DumpTokens type) {
    String name = type.keyword();
    type.group();
    boolean isLocal = type.skip("without", "time", "zone");
    type.skip("with", "time", "zone");
    return (isLocal ? "LOCAL" : "CURRENT_") + name;
  }
}
