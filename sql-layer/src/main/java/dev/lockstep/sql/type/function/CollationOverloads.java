package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.ParameterType.ANY;

import dev.lockstep.sql.catalog.Collations;
import dev.lockstep.sql.lower.value.CollationKeys;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.Collation;
import dev.lockstep.sql.type.CitextTypes;
import dev.lockstep.sql.type.CommonTypes;
import dev.lockstep.sql.type.DerivedCollation;
import dev.lockstep.sql.type.DerivedCollation.Derivation;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType;
import java.util.List;
import java.util.stream.Stream;

/** COLLATE, and the least and greatest of texts in one of ICU's collations. */
final class CollationOverloads {
  static final List<Overload> ALL =
      Stream.concat(
              Stream.of(
                  Overload.of("COLLATE", ANY)
                      .returns(CollationOverloads::type)
                      .loweredBy(CollationOverloads::collate)),
              Extremes.of(
                  ParameterType.EVERYTHING,
                  CollationOverloads::needsKeys,
                  call -> CommonTypes.of(call.arguments()),
                  CollationOverloads::extreme)
                  .stream())
          .toList();

  private CollationOverloads() {}

  private static SqlType type(Application call) throws StatementException {
    String name = call.syntax().name();
    SqlType type = call.type(0);
    if (staysUnknown(name, call.site())) {
      return type.withCollation(name);
    }
    Collation collation = call.site().catalog().collations().named(name);
    if (Collations.isDefault(name) && (!type.isUntyped() || type.ignoresCase())) {
      return type;
    } else if (type.isUntyped()) {
      return type.withCollation(name).with(new DerivedCollation(collation, Derivation.EXPLICIT));
    } else if (!collation.isIcu()) {
      return type.withCollation(name);
    }
    throw CitextTypes.isCitext(call.argument(0)) || type.custom() instanceof ArrayType
        ? Refusal.unsupported(
            "COLLATE for " + type.description() + " is not supported; cast it to TEXT")
        : Refusal.of(
            SqlState.DATATYPE_MISMATCH,
            "collations are not supported by type " + type.description());
  }

  /** Releases have accepted an unknown collation in a view or trigger, with a warning. */
  private static boolean staysUnknown(String name, Site site) {
    return (site.destination() == Site.Destination.VIEW
            || site.destination() == Site.Destination.TRIGGER)
        && site.catalog().collations().find(name) == null;
  }

  /**
   * The clause mostly vanishes, since it is the enclosing sort or comparison that takes the key.
   * With the clause, that key would differ from the one in an index.
   */
  private static Operand collate(Call call) throws StatementException {
    String name = call.node().name();
    Operand value = call.argument(0);
    Site site = call.site();
    if (Collations.isOfSqlite(name) || site.isStored() || staysUnknown(name, site)) {
      return call.keep();
    }
    boolean isBinary =
        !Collations.isDefault(name) && !site.catalog().collations().named(name).isIcu();
    // Released definitions have no clause for "C".
    boolean needsClause =
        site.destination() == Site.Destination.STATEMENT
            ? isBinary
            : isBinary && CollationKeys.mayUseIcu(value.bound(), site);
    boolean dropsNocase = value.type().ignoresCase() && !call.type().ignoresCase() && !isBinary;
    return call.result(value.sql() + (needsClause || dropsNocase ? " COLLATE BINARY" : ""));
  }

  /** A conflict of collations also leads here, where the lowering reports it. */
  private static boolean needsKeys(Application call) {
    try {
      return CollationKeys.among(call.arguments(), call.site()).isIcu();
    } catch (StatementException conflict) {
      return true;
    }
  }

  private static Operand extreme(Call call) throws StatementException {
    Collation collation = CollationKeys.among(call.arguments(), call.site());
    List<Operand> texts =
        call.size() == 1 ? call.arguments() : call.context().comparisons().unify(call.arguments());
    return call.callOf(
        Collation.TEXT_OF_KEY, Extremes.among(call, CollationKeys.keys(texts, collation)));
  }
}
