package dev.lockstep.project;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.graph.GraphBuilder;
import com.google.common.graph.Graphs;
import com.google.common.graph.MutableGraph;
import com.google.common.graph.Traverser;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * If the initializers of two classes need each other, two threads that begin with one class each
 * wait forever. The usual cause is a constant whose value belongs to a subtype.
 */
final class ClassInitializationTest {
  @Test
  void initializersFormNoCycle() {
    MutableGraph<String> needs = GraphBuilder.directed().build();
    for (JavaClass type : ProjectClasses.ALL) {
      Stream.concat(initializedSupertypes(type), usedByInitializer(type))
          // Only its enclosing class can begin to initialize an anonymous class.
          .filter(needed -> !needed.equals(type) && !needed.isAnonymousClass())
          .forEach(needed -> needs.putEdge(type.getName(), needed.getName()));
    }

    assertThat(needs.edges())
        .isNotEmpty()
        .filteredOn(edge -> Graphs.reachableNodes(needs, edge.target()).contains(edge.source()))
        .isEmpty();
  }

  private static Stream<JavaClass> initializedSupertypes(JavaClass type) {
    return type.isInterface()
        ? Stream.empty()
        : Stream.concat(
            type.getRawSuperclass().stream(),
            type.getAllRawInterfaces().stream().filter(ClassInitializationTest::hasDefaultMethod));
  }

  private static boolean hasDefaultMethod(JavaClass type) {
    return type.getMethods().stream()
        .anyMatch(
            method -> !isStatic(method) && !method.getModifiers().contains(JavaModifier.ABSTRACT));
  }

  private static Stream<JavaClass> usedByInitializer(JavaClass type) {
    Stream.Builder<JavaClass> used = Stream.builder();
    for (JavaMember member :
        Traverser.forGraph(ClassInitializationTest::accessedBy)
            .breadthFirst(type.getStaticInitializer().stream().toList())) {
      if (isStatic(member) || (member instanceof JavaCodeUnit code && code.isConstructor())) {
        used.add(member.getOwner());
      }
    }
    return used.build();
  }

  /**
   * Returns the members that a method calls or reads, except in lambdas, which mostly run later.
   */
  private static List<JavaMember> accessedBy(JavaMember member) {
    if (!(member instanceof JavaCodeUnit code)
        || !code.getOwner().getName().startsWith("dev.lockstep.")) {
      return List.of();
    }
    return Stream.concat(code.getCallsFromSelf().stream(), code.getFieldAccesses().stream())
        .filter(access -> !access.isDeclaredInLambda())
        .<JavaMember>flatMap(access -> access.getTarget().resolveMember().stream())
        .toList();
  }

  private static boolean isStatic(JavaMember member) {
    return member.getModifiers().contains(JavaModifier.STATIC);
  }
}
