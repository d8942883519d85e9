package dev.lockstep.sql.catalog;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.EnumType;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The enums and domains of one {@link Schema}. */
public final class UserTypes {
  private final Map<String, EnumType> enums = new TreeMap<>(SqlNames.ORDER);
  private final Map<String, Domain> domains = new TreeMap<>(SqlNames.ORDER);

  UserTypes(List<SchemaObject> types) {
    for (SchemaObject type : types) {
      try {
        ParsedStatement definition = type.parsedWritten();
        if (definition != null) {
          add(definition);
        }
      } catch (StatementException e) {
        // This is a client's own view, which only looks like that of a domain.
      }
    }
  }

  private void add(ParsedStatement definition) throws StatementException {
    if (definition.tree() instanceof Definition.CreateEnum create) {
      enums.put(create.name().name(), new EnumType(create.name().name(), create.labels()));
    } else if (definition.tree() instanceof Definition.CreateDomain create) {
      domains.put(create.name().name(), Domain.of(definition.sql(), create));
    }
  }

  public boolean isEmpty() {
    return enums.isEmpty() && domains.isEmpty();
  }

  public boolean contains(String name) {
    return enums.containsKey(name) || domains.containsKey(name);
  }

  /** Returns an enum, or null. */
  public EnumType enumType(String name) {
    return enums.get(name);
  }

  /** Returns a domain, or null. */
  public Domain domain(String name) {
    return domains.get(name);
  }

  /** Returns the domain that a type as written names, or null. */
  public Domain domainNamedBy(String type) throws StatementException {
    Words words = Words.of(domains.isEmpty() ? "" : type);
    Domain domain = words.size() == 0 ? null : domain(words.unquoted(0));
    if (domain != null && (type.endsWith("]") || words.are(1, "ARRAY"))) {
      throw Refusal.unsupported(
          "an array of the domain "
              + domain.name()
              + " is not supported; use an array of its base type");
    }
    return words.size() == 1 ? domain : null;
  }

  public List<EnumType> enums() {
    return List.copyOf(enums.values());
  }

  public List<Domain> domains() {
    return List.copyOf(domains.values());
  }

  /** Adds the labels to an enum, or to an array of one, of which only the name is known. */
  public ColumnType withLabels(ColumnType type) {
    return EnumType.replaceIn(type, named -> enums.getOrDefault(named.name(), named));
  }
}
