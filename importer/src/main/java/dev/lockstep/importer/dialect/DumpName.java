package dev.lockstep.importer.dialect;

import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.sql.syntax.ObjectName;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a table, sequence or type in a dump.
 *
 * @param schema PostgreSQL's schema or MySQL's database; empty if the dump names none
 */
public record DumpName(String schema, String name) {
  private static final Pattern PART = Pattern.compile("\"((?:[^\"]|\"\")*+)\"|[^.]+");

  public static DumpName of(ObjectName name) {
    return new DumpName(Objects.requireNonNullElse(name.schema(), ""), name.name());
  }

  /** Parses a name that is given as a string, as in {@code nextval('public."Orders"')}. */
  public static DumpName parse(String text) {
    DumpName parsed = new DumpName("", "");
    Matcher part = PART.matcher(text);
    while (part.find()) {
      String name = part.group(1) == null ? part.group() : part.group(1).replace("\"\"", "\"");
      parsed = new DumpName(parsed.name, name);
    }
    return parsed;
  }

  /** Returns this name qualified with the given schema, or unchanged if it already has a schema. */
  public DumpName withDefaultSchema(String defaultSchema) {
    return schema.isEmpty() ? new DumpName(defaultSchema, name) : this;
  }

  public boolean isInDefaultSchema() {
    return schema.isEmpty() || schema.equals("public");
  }

  public DumpTokens tokens() {
    return DumpTokens.of(DumpToken.name(schema, true), DumpToken.DOT, DumpToken.name(name, false));
  }

  /** Returns the text from which {@link #parse} reads this name. */
  public String sql() {
    return (isInDefaultSchema() ? "" : quotedIfNeeded(schema) + ".") + quotedIfNeeded(name);
  }

  private static String quotedIfNeeded(String part) {
    return part.matches("[a-z_][a-z0-9_]*") ? part : ImportSql.quoted(part);
  }

  @Override
  public String toString() {
    return isInDefaultSchema() ? name : schema + "." + name;
  }
}
