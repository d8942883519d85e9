package dev.lockstep.importer.postgres;

import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.dialect.DumpToken;
import dev.lockstep.importer.dialect.DumpTokens;
import dev.lockstep.importer.foreign.NotImportable;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * A definition without some of its options, for when the node refuses it as it is. An index without
 * its collation, or a sequence without its limit, is still better than none.
 *
 * @param omitted the options that are missing, for the report
 */
record Weakening(DumpTokens definition, List<String> omitted) {
  /** Each skips one kind of option, if that comes next. */
  private static final List<Predicate<DumpTokens>> OPTIONS =
      List.of(
          in -> in.skip("NULLS", "NOT", "DISTINCT"),
          in -> in.skip("COLLATE") && !in.name().name().isEmpty(),
          in -> in.skip("MATCH") && in.skipAny("FULL", "PARTIAL"),
          in -> in.skip("ON", "DELETE", "SET") && in.skipAny("NULL", "DEFAULT") && skipGroup(in),
          in -> in.skip("INCLUDE") && skipGroup(in),
          in -> in.skip("CYCLE"),
          in -> in.skipAny("MINVALUE", "MAXVALUE") && skipNumber(in));

  /** Returns what to try in turn: the definition, without one kind of option, and without all. */
  static List<Weakening> of(DumpTokens definition) {
    Weakening whole = new Weakening(definition, List.of());
    List<Weakening> tries = new ArrayList<>(List.of(whole));
    Weakening weakest = whole;
    for (Predicate<DumpTokens> option : OPTIONS) {
      Weakening weaker = whole.without(option);
      if (!weaker.omitted.isEmpty()) {
        tries.add(weaker);
        weakest = weakest.without(option);
      }
    }
    if (tries.size() > 2) {
      tries.add(weakest);
    }
    return tries;
  }

  private Weakening without(Predicate<DumpTokens> option) {
    List<DumpToken> kept = new ArrayList<>();
    List<String> missing = new ArrayList<>(omitted);
    DumpTokens in = definition.copy();
    while (!in.isEnd()) {
      DumpTokens ahead = in.copy();
      if (option.test(ahead)) {
        missing.add(in.before(ahead).toString());
        in = ahead;
      } else {
        kept.add(in.take());
      }
    }
    return new Weakening(DumpTokens.of(kept), missing);
  }

  private static boolean skipGroup(DumpTokens in) {
    return !in.group().isEnd();
  }

  private static boolean skipNumber(DumpTokens in) {
    in.skip("-");
    return in.take().type() == DumpToken.Type.NUMBER;
  }

  /** Tries a definition or a part of one. */
  interface Attempt {
    void run(DumpTokens definition) throws SQLException, NotImportable;
  }

  /**
   * Returns the strongest form of a definition for which an attempt succeeds.
   *
   * @throws NotImportable with the reason for the whole definition, if there is none
   */
  static DumpTokens strongest(
      DumpTokens definition, String description, ImportReport report, Attempt attempt)
      throws SQLException, NotImportable {
    NotImportable refusal = null;
    for (Weakening each : of(definition)) {
      try {
        attempt.run(each.definition);
      } catch (NotImportable e) {
        refusal = refusal == null ? e : refusal;
        continue;
      }
      if (refusal != null) {
        report.leftOut(
            String.join(" ", each.omitted) + " of " + description + ": " + refusal.getMessage());
      }
      return each.definition;
    }
    throw refusal;
  }
}
