package dev.lockstep.sql.syntax.text;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An object's schema and its name there. SQLite has one namespace, so it knows the object by a
 * {@linkplain #stored stored name}: {@code billing.invoice} is {@code billing∷invoice}, and an
 * object of {@code public} has its plain name. The separator is no dot, because a quoted name may
 * contain dots. To SQLite it is a letter, so it needs no quotes.
 */
public record QualifiedName(String schema, String name) {
  public static final String PUBLIC = "public";

  /** U+2237. It is part of the data format. */
  public static final char SEPARATOR = '∷';

  /** Splits a stored name. */
  public static QualifiedName ofStored(String stored) {
    int at = stored.indexOf(SEPARATOR);
    return at <= 0
        ? new QualifiedName(PUBLIC, stored)
        : new QualifiedName(stored.substring(0, at), stored.substring(at + 1));
  }

  /** Returns a stored name without its schema. */
  public static String localPart(String stored) {
    return ofStored(stored).name;
  }

  /** Returns the stored name that a plain name has in the schema of another object. */
  public static String beside(String stored, String name) {
    return ofStored(stored).sibling(name).stored();
  }

  /** Returns a message with the stored names in it written as {@code schema.name}. */
  public static String inMessage(String message) {
    return message.replace(SEPARATOR, '.');
  }

  /**
   * Returns a table's name in {@code lockstep.grants}. A part with a dot is quoted, so that the
   * table {@code "a.b"} differs from the table {@code b} of the schema {@code a}.
   */
  public static String inGrants(String stored) {
    return Stream.of(stored.split(String.valueOf(SEPARATOR), -1))
        .map(part -> part.contains(".") ? SqlNames.quoted(part) : part)
        .collect(Collectors.joining("."));
  }

  public boolean isInPublic() {
    return SqlNames.same(schema, PUBLIC);
  }

  /** Returns the name that SQLite, the translators and the model know. */
  public String stored() {
    return isInPublic() ? name : schema + SEPARATOR + name;
  }

  /** Returns another name in the same schema. */
  public QualifiedName sibling(String other) {
    return new QualifiedName(schema, other);
  }

  /** Returns the name as a client writes it, with its schema and in quotes. */
  public String quoted() {
    return SqlNames.quoted(schema) + "." + SqlNames.quoted(name);
  }

  /** Returns the name for a message, which leaves out {@code public}. */
  @Override
  public String toString() {
    return isInPublic() ? name : schema + "." + name;
  }
}
