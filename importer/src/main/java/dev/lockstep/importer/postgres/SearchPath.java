package dev.lockstep.importer.postgres;

import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpToken;
import dev.lockstep.importer.dialect.DumpTokens;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Writes the schema before the names that rely on {@code SET search_path}, as those in dumps from
 * before 2018 do. The import reorders statements, so it cannot send the setting itself.
 */
final class SearchPath {
  private static final List<String> KINDS =
      List.of("TABLE", "VIEW", "SEQUENCE", "TYPE", "DOMAIN", "FUNCTION", "PROCEDURE", "EXISTS");

  private static final List<String> BEFORE_REFERENCE =
      List.of("ONLY", "ON", "REFERENCES", "FROM", "JOIN", "BY", "COLUMN", "RETURNS", "::");

  private final Set<DumpName> objects = new HashSet<>();

  void add(DumpName object) {
    objects.add(object);
  }

  DumpTokens qualify(DumpTokens statement, String schema) {
    if (schema.equals("public")) {
      return statement;
    }
    List<DumpToken> qualified = new ArrayList<>();
    DumpTokens in = statement.copy();
    DumpToken previous = in.peek();
    boolean awaitsNewName = in.isAt("CREATE") && !in.contains("INDEX");
    while (!in.isEnd()) {
      DumpToken token = in.take();
      boolean followsKind = KINDS.stream().anyMatch(previous::is) && !token.is("IF");
      boolean isKnown = objects.contains(new DumpName(schema, token.folded()));
      boolean isReference =
          followsKind || in.isAt("(") || BEFORE_REFERENCE.stream().anyMatch(previous::is);
      boolean hasSchema = previous.is(".") || (in.isAt(".") && !isKnown);
      if (token.isName()
          && !hasSchema
          && ((followsKind && awaitsNewName) || (isKnown && isReference))) {
        qualified.add(DumpToken.name(schema, true));
        qualified.add(DumpToken.DOT);
        token = token.withSpace(false);
      } else if (TargetNames.namesRelation(token, qualified, in)) {
        DumpName name = DumpName.parse(token.text()).withDefaultSchema(schema);
        token = objects.contains(name) ? DumpToken.string(name.sql()) : token;
      }
      awaitsNewName &= !followsKind && !token.is("TRIGGER");
      qualified.add(token);
      previous = token;
    }
    return DumpTokens.of(qualified);
  }
}
