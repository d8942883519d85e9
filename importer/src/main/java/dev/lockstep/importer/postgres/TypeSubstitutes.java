package dev.lockstep.importer.postgres;

import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpToken;
import dev.lockstep.importer.dialect.DumpTokens;
import dev.lockstep.importer.foreign.DumpType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Replaces the types and collations that the target has refused, in the columns that use them. */
final class TypeSubstitutes {
  private final Map<DumpName, DumpedColumn> domains = new HashMap<>();

  /** The labels of each enum, in parentheses. */
  private final Map<DumpName, DumpTokens> enums = new HashMap<>();

  private final Set<DumpName> caseInsensitiveCollations = new HashSet<>();
  private final ImportReport report;

  TypeSubstitutes(ImportReport report) {
    this.report = report;
  }

  /** Notes a refused definition. Returns false if it has no substitute. */
  boolean add(DumpDefinition refused) {
    DumpTokens in = refused.first();
    in.skipPast(refused.kind());
    in.name();
    if (refused.kind().equals("domain")) {
      in.skip("AS");
      domains.put(refused.name(), DumpedColumn.of("value", in));
      report.changed("domains became their base types", refused.name().toString());
    } else if (refused.kind().equals("type") && in.skip("AS", "ENUM")) {
      enums.put(refused.name(), in.copy());
    } else if (refused.kind().equals("collation") && DumpType.ignoresCase(in.toString())) {
      caseInsensitiveCollations.add(refused.name());
    } else {
      return false;
    }
    return true;
  }

  boolean isRefusedEnum(DumpedColumn column) {
    return enums.containsKey(column.typeName());
  }

  /** Returns a column with the base type and the clauses of its domain, if that was refused. */
  DumpedColumn withoutDomain(DumpedColumn column) {
    DumpedColumn domain = domains.get(column.typeName());
    if (domain == null || domain.typeName().equals(column.typeName())) {
      return column;
    } else if (column.type().contains("[")) {
      DumpTokens array = domain.type().followedBy(DumpTokens.words("[ ]"));
      return withoutDomain(new DumpedColumn(column.name(), array, column.clauses()));
    }
    List<DumpTokens> clauses = new ArrayList<>(column.clauses());
    boolean hasDefault = clauses.stream().anyMatch(clause -> clause.isAt("DEFAULT"));
    for (DumpTokens clause : domain.clauses()) {
      if (!(hasDefault && clause.isAt("DEFAULT"))) {
        clauses.add(forColumn(DumpedColumn.rule(clause), column.name()));
      }
    }
    return withoutDomain(new DumpedColumn(column.name(), domain.type(), clauses));
  }

  private static DumpTokens forColumn(DumpTokens clause, String column) {
    return DumpTokens.of(
        clause.toList().stream()
            .map(token -> token.is("VALUE") ? DumpToken.name(column, true) : token)
            .toList());
  }

  /** Returns a column as a TEXT, with a check if it is an enum. */
  DumpedColumn asText(DumpedColumn column) {
    List<DumpTokens> clauses = new ArrayList<>();
    for (DumpTokens clause : column.clauses()) {
      boolean isLiteral = clause.peek(1).type() == DumpToken.Type.STRING && clause.peek(2).is("::");
      clauses.add(isLiteral ? clause.copy().until("::") : clause);
    }
    if (isRefusedEnum(column) && !column.type().contains("[")) {
      clauses.add(
          forColumn(DumpTokens.words("CHECK ( VALUE IN"), column.name())
              .followedBy(enums.get(column.typeName()))
              .followedBy(DumpTokens.words(")")));
    }
    return new DumpedColumn(column.name(), DumpTokens.words("TEXT"), clauses);
  }

  /** Returns a definition with NOCASE for each refused collation that ignores case. */
  DumpTokens withNoCase(DumpTokens definition, String description) {
    List<DumpToken> out = new ArrayList<>();
    DumpTokens in = definition.copy();
    while (!in.isEnd()) {
      DumpToken token = in.take();
      out.add(token);
      if (token.is("COLLATE")
          && caseInsensitiveCollations.contains(
              in.copy().foldedName().withDefaultSchema("public"))) {
        in.name();
        out.addAll(DumpTokens.words("NOCASE").toList());
        report.changed(DumpType.NOCASE_CAVEAT, description);
      }
    }
    return DumpTokens.of(out);
  }
}
