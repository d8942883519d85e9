package dev.lockstep.sql.type.function;

import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.syntax.text.Words;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The values of the functions that show the search path. They are constants of a translation. */
public final class PathFunctions {
  private PathFunctions() {}

  public static String currentSchema(Namespace namespace) {
    return "CAST(" + schemasOf(namespace).findFirst().orElse("NULL") + " AS TEXT)";
  }

  public static String currentSchemas(String withImplicit, Namespace namespace) {
    return "CASE %s WHEN TRUE THEN %s WHEN FALSE THEN %s END"
        .formatted(
            withImplicit,
            array(Stream.concat(Stream.of("'pg_catalog'"), schemasOf(namespace))),
            array(schemasOf(namespace)));
  }

  private static String array(Stream<String> elements) {
    return elements.collect(Collectors.joining(", ", "CAST(ARRAY[", "] AS TEXT[])"));
  }

  private static Stream<String> schemasOf(Namespace namespace) {
    return namespace.shownPath().stream().map(Words::string);
  }
}
