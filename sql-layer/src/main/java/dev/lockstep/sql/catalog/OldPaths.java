package dev.lockstep.sql.catalog;

import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The search paths that releases up to 0.5.0 gave to the bodies of routines. Such a routine runs
 * with this path until the migration has written it into the definition. Thread-safe.
 */
public final class OldPaths {
  private static final Set<String> SHOW_PATH =
      Set.of("current_schema", "current_schemas", SearchPath.SETTING);

  private final Schema schema;

  /** By an object's plain name, the schemas that have one. All names are in lower case. */
  private final Map<String, Set<String>> holders = new HashMap<>();

  /** By the plain name of a routine or table, the routines that using it may run. */
  private final Map<String, List<Routine>> reached = new HashMap<>();

  /** The names that stand before a parenthesis in a view, table, index or trigger. */
  private final Set<String> calledByDefinitions = new HashSet<>();

  private final Map<String, Optional<List<String>>> paths = new ConcurrentHashMap<>();

  public OldPaths(Schema schema) {
    this.schema = schema;
    schema
        .objects(Kind.TABLE, Kind.VIRTUAL_TABLE, Kind.VIEW, Kind.TYPE, Kind.ROUTINE)
        .forEach(object -> addHolder(object.name()));
    schema.sequences().all().forEach(sequence -> addHolder(sequence.name()));
    schema.routines().all().forEach(routine -> addReached(routine.name(), routine));
    for (FunctionTrigger trigger : schema.routines().triggers()) {
      schema
          .routines()
          .named(trigger.function())
          .forEach(each -> addReached(trigger.table(), each));
    }
    for (SchemaObject object : schema.objects()) {
      Words text = words(object.kind().storesItsText() ? null : object.writtenText());
      for (int i = 0; i < text.size(); i++) {
        if (text.isSymbol(i + 1, '(')) {
          calledByDefinitions.add(SqlNames.lower(text.unquoted(i)));
        }
      }
    }
  }

  private void addHolder(String stored) {
    QualifiedName name = QualifiedName.ofStored(SqlNames.lower(stored));
    holders.computeIfAbsent(name.name(), _ -> new HashSet<>()).add(name.schema());
  }

  private void addReached(String stored, Routine routine) {
    String name = SqlNames.lower(QualifiedName.localPart(stored));
    reached.computeIfAbsent(name, _ -> new ArrayList<>()).add(routine);
  }

  private static Words words(String sql) {
    String text = Objects.requireNonNullElse(sql, "");
    return new Words(text, ClientTokens.of(text));
  }

  /** Returns all that a routine has searched, whatever objects there are. */
  public static List<String> whole(Routine routine) {
    List<String> own = List.of(schemaOf(routine.name()));
    if (routine.searchPath() != null) {
      return SearchPath.joined(routine.searchPath(), own);
    }
    List<String> last = List.of(Schema.PUBLIC, SearchPath.CALLER);
    if (routine.isTriggerFunction()) {
      return SearchPath.joined(List.of(SearchPath.TABLE, own.getFirst()), last);
    }
    return routine.isSecurityDefiner()
        ? SearchPath.joined(own, last)
        : SearchPath.joined(List.of(SearchPath.CALLER), own);
  }

  /** Like {@link #whole}, without what the body does not need. Null is the caller's path. */
  public List<String> of(Routine routine) {
    return paths
        .computeIfAbsent(routine.sql(), _ -> Optional.ofNullable(needed(routine)))
        .orElse(null);
  }

  private List<String> needed(Routine routine) {
    Set<String> names = new HashSet<>();
    addNames(routine, names, new HashSet<>());
    List<String> whole = whole(routine);
    String own = SqlNames.lower(schemaOf(routine.name()));
    boolean isDynamic = names.contains("execute");
    boolean hasSchemas = schema.schemas().size() > 1;
    if (routine.searchPath() != null) {
      Set<String> declared = lower(routine.searchPath());
      boolean needsOwn =
          names.stream()
              .map(this::holdersOf)
              .anyMatch(each -> each.contains(own) && Collections.disjoint(each, declared));
      return needsOwn || isDynamic ? whole : routine.searchPath();
    } else if (routine.isTriggerFunction() || routine.isSecurityDefiner()) {
      boolean readsPath = !Collections.disjoint(names, SHOW_PATH);
      return hasSchemas && (isDynamic || readsPath || needsCaller(routine, names))
          ? whole
          : whole.subList(0, whole.size() - 1);
    }
    boolean isFolded =
        calledByDefinitions.contains(SqlNames.lower(routine.name()))
            && names.stream().anyMatch(holders::containsKey);
    boolean needsOwn = isDynamic || names.stream().anyMatch(each -> holdersOf(each).contains(own));
    return isFolded || (hasSchemas && needsOwn) ? whole : null;
  }

  /** Whether one of the names is only in schemas that the routine does not search by itself. */
  private boolean needsCaller(Routine routine, Set<String> names) {
    String own = schemaOf(routine.name());
    List<String> firstSchemas =
        schema.routines().triggers().stream()
            .filter(trigger -> SqlNames.same(trigger.function(), routine.name()))
            .map(trigger -> schemaOf(trigger.table()))
            .toList();
    for (String first : firstSchemas.isEmpty() ? List.of(own) : firstSchemas) {
      Set<String> searched = lower(List.of(first, own, Schema.PUBLIC));
      if (names.stream()
          .map(this::holdersOf)
          .anyMatch(each -> !each.isEmpty() && Collections.disjoint(each, searched))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Adds the names without a schema in a body, and in the bodies that inherit its path. This reads
   * only tokens. A name too many keeps a schema on the path, and so changes no behaviour.
   */
  private void addNames(Routine routine, Set<String> names, Set<String> visited) {
    Words body = words(visited.add(routine.sql()) ? routine.source() : null);
    for (int i = 0; i < body.size(); i++) {
      if (body.tokens().get(i).isName() || body.is(i, SqlToken.Type.STRING)) {
        // A string may name a sequence, also in quotes.
        String name = SqlNames.lower(body.unquoted(i)).replace("\"", "");
        if (i == 0 || !body.isSymbol(i - 1, '.')) {
          names.add(name);
        }
        for (Routine callee : reached.getOrDefault(name, List.of())) {
          if (callee.searchPath() == null || callee.searchPath().contains(SearchPath.CALLER)) {
            addNames(callee, names, visited);
          }
        }
      }
    }
  }

  private Set<String> holdersOf(String name) {
    return holders.getOrDefault(name, Set.of());
  }

  private static Set<String> lower(List<String> names) {
    return names.stream().map(SqlNames::lower).collect(Collectors.toSet());
  }

  private static String schemaOf(String stored) {
    return QualifiedName.ofStored(stored).schema();
  }
}
