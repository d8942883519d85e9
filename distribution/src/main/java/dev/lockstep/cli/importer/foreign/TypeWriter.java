package dev.lockstep.cli.importer.foreign;

import dev.lockstep.cli.importer.core.ImportSql;
import dev.lockstep.cli.importer.dialect.DumpName;
import dev.lockstep.sql.catalog.Domain;
import dev.lockstep.sql.legacy.schema.TypeView;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.value.EnumType;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Decides which enums and domains of a dump the target gets as such, and writes their definitions.
 * The columns of the others get the base type and its checks.
 */
final class TypeWriter {
  /** A type that the target lacks, or has with another definition. */
  private record Creation(String name, String sql) {}

  private final DumpContext context;
  private final DefinitionProbe probe;

  /** The definitions of the target's types, by name. */
  private final Map<String, String> existing = new TreeMap<>(SqlNames.ORDER);

  private final Set<String> takenNames = new TreeSet<>(SqlNames.ORDER);
  private final Set<DumpName> dropped = new HashSet<>();
  private final Map<DumpName, Creation> creations = new HashMap<>();

  TypeWriter(DumpContext context, DefinitionProbe probe, Connection target) throws SQLException {
    this.context = context;
    this.probe = probe;
    for (StoredDefinition view : StoredDefinition.ofTypes(target, "view")) {
      if (TypeView.isView(view.sql())) {
        existing.put(
            view.name().substring(TypeView.PREFIX.length()), TypeView.definitionIn(view.sql()));
      }
    }
  }

  /** Notes that the dump may replace a type of the target. */
  void drop(DumpName name) {
    dropped.add(name);
  }

  /** Replaces the substitute for an enum with the enum itself, if the target takes that. */
  void keepEnum(DumpName name, DumpColumn type) throws SQLException {
    String kept =
        keep(name, as -> "CREATE TYPE %s AS ENUM (%s)".formatted(SqlNames.quoted(as), type.labels));
    if (kept != null) {
      type.type = DumpType.of(ImportSql.quoted(kept), new EnumType(kept, null));
      type.labels = "";
    }
  }

  /**
   * Lets the columns of a domain name it, if the target takes it.
   *
   * @param holder a table with the domain's name and checks
   */
  void keepDomain(DumpTable holder, DumpColumn value) throws SQLException {
    Domain domain = context.keepsTypes() ? translate(holder, value) : null;
    String kept = domain == null ? null : keep(holder.name, as -> domain.withName(as).sql());
    value.type = value.type.inDomain(kept == null ? "" : kept);
    if (kept != null) {
      value.isRequiredByDomain = value.isNotNull;
    } else if (context.keepsTypes()) {
      context.report().changed("domains became their base types", holder.name.toString());
    }
  }

  /** Returns null if the domain has a part that the target lacks. */
  private Domain translate(DumpTable holder, DumpColumn value) {
    if (value.type.isSubstitute()
        || !value.type.domain().isEmpty()
        || value.domainChecks.size() != holder.constraints.size()) {
      return null;
    }
    String initial =
        value.defaultValue == null ? null : TargetSql.of(value.defaultValue, holder, context);
    Domain domain =
        new Domain(
            holder.name.name(), value.type.declaration(), initial, value.isNotNull, Map.of());
    for (DumpConstraint check : holder.constraints) {
      String condition = TargetSql.of(check.condition(), holder, context);
      if (condition == null) {
        return null;
      }
      String unnamed =
          domain.name() + "_check" + (domain.checks().isEmpty() ? "" : domain.checks().size());
      domain = domain.withCheck(check.name().isEmpty() ? unnamed : check.name(), condition);
    }
    return domain;
  }

  /**
   * Returns the type's name in the target, or null if it cannot be created there.
   *
   * @param definition gives the type's CREATE statement for a name
   */
  private String keep(DumpName type, UnaryOperator<String> definition) throws SQLException {
    String name =
        takenNames.contains(type.name()) ? type.schema() + "_" + type.name() : type.name();
    if (!context.keepsTypes() || !takenNames.add(name)) {
      return null;
    }
    String sql = definition.apply(name);
    if (!sql.equals(existing.get(name))) {
      boolean replaces = existing.containsKey(name) && dropped.contains(type);
      if (!probe.targetAccepts(replaces ? definition.apply(DefinitionProbe.TABLE) : sql)) {
        return null;
      }
      creations.put(type, new Creation(name, sql));
    }
    if (!name.equals(type.name())) {
      context.report().changed(DumpSchema.RENAMED, type + " to " + name);
    }
    return name;
  }

  /** Returns the statements for a CREATE TYPE or CREATE DOMAIN of the dump. */
  List<String> statements(DumpName type, boolean forStaging) {
    Creation creation = creations.get(type);
    if (creation == null) {
      return List.of();
    }
    return forStaging
        ? List.of(
            "DROP VIEW IF EXISTS " + ImportSql.quoted(TypeView.PREFIX + creation.name),
            TypeView.sql(creation.name, creation.sql))
        : List.of("DROP TYPE IF EXISTS " + ImportSql.quoted(creation.name), creation.sql);
  }
}
