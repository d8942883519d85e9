package dev.lockstep.project;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import com.google.common.graph.GraphBuilder;
import com.google.common.graph.Graphs;
import com.google.common.graph.MutableGraph;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Keeps the transaction code readable in parts, by limiting its cycles of dependencies. */
final class ClassCyclesTest {

  private static final String TRANSACTION_CODE =
      "dev\\.lockstep\\.(server\\.(transaction|step|lock|policy|keys|sequence)|sql\\.facts\\.rows)\\..*";

  @Test
  void atMostFiveClassesDependOnEachOther() {
    MutableGraph<String> uses = GraphBuilder.directed().allowsSelfLoops(true).build();
    for (JavaClass user :
        ProjectClasses.ALL.that(
            JavaClass.Predicates.resideInAnyPackage(
                "dev.lockstep.server..", "dev.lockstep.sql.."))) {
      for (Dependency dependency : user.getDirectDependenciesFromSelf()) {
        uses.putEdge(topLevelName(user), topLevelName(dependency.getTargetClass()));
      }
    }

    Set<String> checked = Sets.filter(uses.nodes(), name -> name.matches(TRANSACTION_CODE));
    assertThat(checked).isNotEmpty();
    for (String name : checked) {
      Set<String> cycle =
          Sets.intersection(
              Graphs.reachableNodes(uses, name),
              Graphs.reachableNodes(Graphs.transpose(uses), name));
      assertThat(cycle).hasSizeLessThanOrEqualTo(5);
    }
  }

  private static String topLevelName(JavaClass type) {
    return type.getBaseComponentType().getName().split("\\$", 2)[0];
  }
}
