package dev.lockstep.sql.runtime.value;

/**
 * A cast that a {@link TypeDefinition} declares, like a row of PostgreSQL's {@code pg_cast}.
 *
 * @param function the SQL function that converts a value, or null if the target reads the value's
 *     stored form
 */
public record TypeCast(Context context, String function) {
  /** Where a cast applies. Each context includes the later ones. */
  public enum Context {
    /** In comparisons, choices and the arguments of functions. */
    IMPLICIT,
    /** For the value of a column. */
    ASSIGNMENT,
    /** Where a statement says CAST. */
    EXPLICIT
  }

  public static final TypeCast IMPLICIT = new TypeCast(Context.IMPLICIT, null);
  public static final TypeCast ASSIGNMENT = new TypeCast(Context.ASSIGNMENT, null);
  public static final TypeCast EXPLICIT = new TypeCast(Context.EXPLICIT, null);

  /** Returns the cast that one of two types declares, or null. */
  public static TypeCast between(ColumnType source, ColumnType target) {
    TypeCast cast = source.custom() instanceof TypeDefinition from ? from.castTo(target) : null;
    return cast == null && target.custom() instanceof TypeDefinition to
        ? to.castFrom(source)
        : cast;
  }

  /** Whether a declared cast between two types applies in a context. */
  public static boolean exists(ColumnType source, ColumnType target, Context context) {
    TypeCast cast = between(source, target);
    return cast != null && cast.context.compareTo(context) <= 0;
  }

  public TypeCast by(String sqlFunction) {
    return new TypeCast(context, sqlFunction);
  }
}
