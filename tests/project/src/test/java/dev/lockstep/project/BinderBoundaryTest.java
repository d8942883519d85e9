package dev.lockstep.project;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Parses;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the binder neither writes nor parses SQL of its own. The checks follow calls through
 * any number of classes, so a wrapper around the parser counts as the parser.
 */
final class BinderBoundaryTest {
  private static final String SQL = "dev.lockstep.sql.";

  /** The methods outside the binder that it calls, and from which calls lead to the parser. */
  private static final List<JavaCodeUnit> WAYS_TO_THE_PARSER = waysToTheParser();

  @Test
  void onlyDefinitionsAndTheCatalogParseForTheBinder() {
    assertThat(WAYS_TO_THE_PARSER)
        .extracting(way -> way.getOwner().getName().substring(SQL.length()) + "#" + way.getName())
        .contains("type.function.Overload#definition", "type.paraphrase.Paraphrases#column")
        .filteredOn(way -> !way.matches("(catalog|legacy|type\\.paraphrase)\\..*"))
        .containsOnly("type.function.Overload#definition");
  }

  /** The catalog takes texts too, but as the names of the objects that it looks up. */
  @Test
  void binderGivesNoTextToADefinition() {
    assertThat(WAYS_TO_THE_PARSER)
        .filteredOn(way -> way.getOwner().getPackageName().startsWith(SQL + "type"))
        .noneMatch(BinderBoundaryTest::takesText);
  }

  @Test
  void binderQuotesAndEditsNothing() {
    assertThat(callsOfTheBinder())
        .isNotEmpty()
        .noneMatch(call -> call.getTargetOwner().isEquivalentTo(EditedText.class))
        .noneMatch(call -> isCall(call, Words.class, "name") || isCall(call, Words.class, "string"))
        .noneMatch(call -> isCall(call, SqlNames.class, "quoted"));
  }

  private static boolean isCall(JavaAccess<?> call, Class<?> owner, String method) {
    return call.getTargetOwner().isEquivalentTo(owner) && call.getName().equals(method);
  }

  private static boolean takesText(JavaCodeUnit method) {
    return method.getParameterTypes().stream()
        .flatMap(type -> type.getAllInvolvedRawTypes().stream())
        .anyMatch(
            type -> type.isAssignableTo(CharSequence.class) || type.isEquivalentTo(Object.class));
  }

  private static List<? extends JavaAccess<?>> callsOfTheBinder() {
    return ProjectClasses.ALL.stream()
        .filter(BinderBoundaryTest::isOfTheBinder)
        .flatMap(type -> type.getAccessesFromSelf().stream())
        .toList();
  }

  private static boolean isOfTheBinder(JavaClass type) {
    return (type.getPackageName() + ".").startsWith(SQL + "bind.");
  }

  /** Walks from the parser up to its callers, and stops at the binder. */
  private static List<JavaCodeUnit> waysToTheParser() {
    Deque<JavaCodeUnit> open = new ArrayDeque<>();
    open.add(ProjectClasses.ALL.get(Parses.class).getMethod("note", String.class));
    Set<JavaCodeUnit> parsing = new HashSet<>(open);
    Set<JavaCodeUnit> ways = new HashSet<>();
    while (!open.isEmpty()) {
      JavaCodeUnit callee = open.remove();
      for (JavaCodeUnit caller : callersOf(callee)) {
        if (isOfTheBinder(caller.getOwner())) {
          ways.add(callee);
        } else if (parsing.add(caller)) {
          open.add(caller);
        }
      }
    }
    return List.copyOf(ways);
  }

  /**
   * Includes the callers of the project's own methods that this one overrides. A {@link TreeWalker}
   * calls back only for whoever has created it, so its constructors count as callers instead.
   */
  private static List<JavaCodeUnit> callersOf(JavaCodeUnit method) {
    JavaClass owner = method.getOwner();
    Stream<JavaCodeUnit> overridden =
        Stream.concat(owner.getAllRawSuperclasses().stream(), owner.getAllRawInterfaces().stream())
            .filter(type -> type.getName().startsWith(SQL) && !method.isConstructor())
            .filter(type -> !type.isEquivalentTo(TreeWalker.class))
            .flatMap(type -> type.getCodeUnits().stream())
            .filter(other ->
                other.getName().equals(method.getName())
                    && other.getRawParameterTypes().equals(method.getRawParameterTypes()));
    List<JavaCodeUnit> callers = new ArrayList<>();
    Stream.concat(Stream.of(method), overridden)
        .forEach(
            target -> target.getAccessesToSelf().forEach(call -> callers.add(call.getOrigin())));
    if (owner.isAssignableTo(TreeWalker.class)) {
      callers.addAll(owner.getConstructors());
    }
    return callers;
  }
}
