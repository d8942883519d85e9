package dev.lockstep.sql.runtime.value;

import dev.lockstep.sql.runtime.FirstFormat;

/**
 * PostgreSQL's types of IP addresses. They are stored as the texts that it shows, so equal values
 * are stored alike, and only their order needs the key.
 */
public enum InetType implements TypeDefinition {
  /** A host, and perhaps its network. */
  INET,
  /** A network. Its text always has the prefix. */
  CIDR;

  private static final TypeKey KEY = TypeKey.of("lockstep_inet_key").indexed();

  @Override
  public int format() {
    return FirstFormat.NETWORK_TYPES;
  }

  @Override
  public int oid() {
    return this == INET ? 869 : 650;
  }

  @Override
  public char category() {
    return 'I';
  }

  @Override
  public boolean wasText() {
    return true;
  }

  @Override
  public TypeKey key() {
    return KEY;
  }

  @Override
  public TypeCast castTo(ColumnType target) {
    if (this == CIDR) {
      return target.custom() == INET ? TypeCast.IMPLICIT : null;
    } else if (target.custom() == CIDR) {
      return TypeCast.ASSIGNMENT.by("lockstep_inet_network");
    }
    return target.kind() == ColumnType.Kind.TEXT
        ? TypeCast.ASSIGNMENT.by("lockstep_inet_text")
        : null;
  }

  @Override
  public String convert(Object value) throws InvalidValueException {
    return text(this == INET ? Inet.parse(value) : Inet.parseNetwork(value));
  }

  /** A CIDR is compared as an INET, so the other side may have any bits. */
  @Override
  public String comparand(Object value) throws InvalidValueException {
    return text(Inet.parse(value));
  }

  private String text(Inet address) {
    return this == INET ? address.text() : address.textWithPrefix();
  }

  @Override
  public String condition() {
    return "$ GLOB '*[.:]*" + (this == INET ? "" : "/*") + "' AND $ NOT GLOB '*[^0-9a-f.:/]*'";
  }
}
