package dev.lockstep.sql.type;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.Collation;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The collation of an expression, and how it came by it. Where texts meet, PostgreSQL's rules
 * decide: the strongest derivation wins, and equally strong ones must agree.
 */
public record DerivedCollation(Collation collation, Derivation derivation) {
  /** Marks a value of unknown type that may be a text, and so sorts as the database's texts do. */
  public static final DerivedCollation DEFAULT =
      new DerivedCollation(Collation.C, Derivation.DEFAULT);

  /** From the weakest to the strongest. */
  public enum Derivation {
    DEFAULT,
    /** From a column. */
    IMPLICIT,
    /** From columns with different collations. The value cannot be sorted. */
    CONFLICT,
    /** From COLLATE. */
    EXPLICIT
  }

  /** Returns the collation in which values meet, or null if none has one. */
  public static @Nullable DerivedCollation among(List<? extends Typed> values)
      throws StatementException {
    DerivedCollation common = null;
    for (Typed value : values) {
      DerivedCollation own = value.type().collation();
      if (own != null) {
        own = value.is(Form.COLUMN) ? own.ofColumn() : own;
        common = common == null ? own : common.with(own);
      }
    }
    return common;
  }

  private DerivedCollation with(DerivedCollation other) throws StatementException {
    if (derivation != other.derivation) {
      return derivation.compareTo(other.derivation) > 0 ? this : other;
    } else if (collation.equals(other.collation)) {
      return this;
    } else if (derivation == Derivation.EXPLICIT) {
      throw Refusal.of(
          SqlState.COLLATION_MISMATCH,
          "collation mismatch between explicit collations \"%s\" and \"%s\""
              .formatted(collation.name(), other.collation.name()));
    }
    return new DerivedCollation(collation, Derivation.CONFLICT);
  }

  /** Returns the collation that the value has as the column of a subquery or view. */
  public DerivedCollation ofColumn() {
    return derivation == Derivation.EXPLICIT
        ? new DerivedCollation(collation, Derivation.IMPLICIT)
        : this;
  }

  /** Returns the collation to sort by, given that of the database. */
  public Collation orElse(Collation ofDatabase) throws StatementException {
    if (derivation == Derivation.CONFLICT) {
      throw Refusal.of(
          SqlState.INDETERMINATE_COLLATION,
          "could not determine which collation to use; choose one with COLLATE");
    }
    return derivation == Derivation.DEFAULT ? ofDatabase : collation;
  }
}
