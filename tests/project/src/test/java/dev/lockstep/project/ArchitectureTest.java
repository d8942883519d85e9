package dev.lockstep.project;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.lang.ArchRule;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.sql.syntax.EditedText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The directions in which packages may depend on each other. */
final class ArchitectureTest {

  private static final JavaClasses CLASSES = ProjectClasses.ALL;
  private static final String SQL = "dev.lockstep.sql.";

  /**
   * The node's facade shares a package with its configuration, where programs import both, but it
   * ranks above the node's parts.
   */
  private static final DescribedPredicate<JavaClass> NODE_FACADE =
      JavaClass.Predicates.belongToAnyOf(LockstepNode.class);

  @Test
  void wireProtocolDependsOnTheJdkOnly() {
    onlyTheJdkAnd("dev.lockstep.protocol..").check(CLASSES);
  }

  @Test
  void driverDependsOnTheJdkAndTheWireProtocolOnly() {
    onlyTheJdkAnd("dev.lockstep.jdbc..", "dev.lockstep.protocol..").check(CLASSES);
  }

  /** The driver's packages from the ground up. Its root package is above them all. */
  @Test
  void packagesOfTheDriverUseOnlyLowerOnes() {
    String[] floors = {
      ".error",
      ".spi",
      ".link",
      ".metadata",
      ".cache",
      ".client",
      ".value",
      ".text",
      ".config",
      ".session",
      ".result",
      ""
    };
    checkFloors("dev.lockstep.jdbc", floors);
  }

  @Test
  void sqlLayerKnowsNoOtherModule() {
    noOtherModuleFrom("dev.lockstep.sql..").check(CLASSES);
  }

  /**
   * The SQL layer's packages from the ground up: each may use those before it, so there is no
   * cycle.
   */
  @Test
  void packagesOfTheSqlLayerUseOnlyLowerOnes() {
    String[] floors = {
      "runtime",
      "syntax.text",
      "lower.rewrite",
      "runtime.error",
      // What replicas execute.
      "runtime.routine",
      "runtime.value",
      "runtime.stored",
      "runtime.access",
      "runtime.failure",
      "runtime.compute",
      "runtime.regex",
      "runtime.format",
      "runtime.inverted",
      "runtime.function",
      "facts.bytecode",
      "runtime.system",
      "runtime.connection",
      "runtime.feed",
      "runtime.trigger",
      "runtime.index",
      // What the stages hand each other.
      "syntax",
      "syntax.routine",
      "catalog",
      "legacy.schema",
      "pipeline.inference",
      "pipeline.statement",
      // Binding and lowering.
      "type",
      "legacy",
      "bind.tree",
      "lower.value",
      "type.function",
      "type.paraphrase",
      "bind",
      "bind.describe",
      "lower.analytical",
      "lower",
      "lower.barrier",
      "pipeline.standard",
      // Definitions, and the folding of routines into statements.
      "ddl.hint",
      "resolve",
      "ddl.type",
      "routine.variable",
      "routine.fold",
      "ddl.plan",
      "catalog.information",
      "ddl.mode",
      "ddl.split",
      "ddl.source",
      "ddl.dependency",
      "ddl.handler",
      "ddl.temporary",
      "pipeline.sqlitemode",
      // The checks and facts of the translated text.
      "facts.inlining",
      "facts.determinism",
      "facts.rows",
      // Routines, whose statements each take all the stages.
      "routine.trigger",
      "routine.procedure",
      "routine.block",
      "routine.step",
      // What drives the stages.
      "pipeline.explain",
      "pipeline",
      "file"
    };
    checkFloors(SQL, floors);
    classes()
        .that(resideInAPackage(SQL + "."))
        .and()
        .doNotHaveSimpleName("package-info")
        .should()
        .resideInAnyPackage(Arrays.stream(floors).map(SQL::concat).toArray(String[]::new))
        .because("each package needs a floor")
        .check(CLASSES);
  }

  /** {@link BinderBoundaryTest} checks the binder, and {@code ParseCountTest} counts the parses. */
  @Test
  void typesWriteNoSql() {
    noClasses()
        .that(resideInAPackage(SQL + "type"))
        .should()
        .dependOnClassesThat(JavaClass.Predicates.belongToAnyOf(EditedText.class))
        .check(CLASSES);
  }

  /** The package {@code state.snapshot} is left out: it converts the file of a new cluster. */
  @Test
  void replicasUseNoTranslator() {
    noClasses()
        .that(
            resideInAnyPackage(
                "dev.lockstep.server.legacy",
                "dev.lockstep.server.execute..",
                "dev.lockstep.server.apply..",
                "dev.lockstep.server.state",
                "dev.lockstep.server.compare.."))
        .should()
        .transitivelyDependOnClassesThat(
            resideInAnyPackage(
                SQL + "catalog..",
                SQL + "legacy..",
                SQL + "type..",
                SQL + "bind..",
                SQL + "lower..",
                SQL + "ddl..",
                SQL + "routine..",
                SQL + "pipeline"))
        .because("a translation may change in any release, but the result of a log entry may not")
        .check(CLASSES);
  }

  @Test
  void migrationsTalkToTheStoreThroughJavaSqlOnly() {
    noOtherModuleFrom("dev.lockstep.flyway..").check(CLASSES);
  }

  @Test
  void serverKnowsTheProtocolAndTheSqlLayerOnly() {
    noOtherModuleFrom("dev.lockstep.server..", "dev.lockstep.protocol..", "dev.lockstep.sql..")
        .check(CLASSES);
  }

  @Test
  void importerKnowsNeitherTheServerNorTheCommandLine() {
    onlyTheJdkAnd(
            "dev.lockstep.importer..",
            "dev.lockstep.jdbc..",
            "dev.lockstep.protocol..",
            "dev.lockstep.sql..",
            "org.sqlite..")
        .check(CLASSES);
  }

  /** The importer's packages from the ground up. Its root package is above them all. */
  @Test
  void packagesOfTheImporterUseOnlyLowerOnes() {
    String[] floors = {
      ".api",
      ".shared",
      ".core",
      ".meaning",
      ".dialect",
      ".dumpformat",
      ".rights",
      ".csv",
      ".sqlite",
      ".own",
      ".foreign",
      ".postgres",
      ".script",
      ""
    };
    checkFloors("dev.lockstep.importer", floors);
  }

  @Test
  void nothingPointsAtExamplesTestkitOrBenchmarks() {
    for (String leaf : new String[] {"examples", "testkit", "benchmarks"}) {
      String name = "dev.lockstep." + leaf + "..";
      noClasses()
          .that(resideInAPackage("dev.lockstep..").and(not(name)))
          .and(not("dev.lockstep.examples.."))
          .should()
          .dependOnClassesThat(resideInAPackage(name))
          .allowEmptyShould(true)
          .check(CLASSES);
    }
  }

  @Test
  void onlyOnePackageKnowsSofaJRaft() {
    noClasses()
        .that(not("dev.lockstep.server.log.jraft.."))
        .should()
        .dependOnClassesThat(resideInAPackage("com.alipay.."))
        .because("the rest of the system sees the ReplicatedLog port")
        .allowEmptyShould(true)
        .check(CLASSES);
  }

  @Test
  void onlyOneModuleKnowsCalcite() {
    noClasses()
        .that(not("dev.lockstep.calcite.."))
        .should()
        .dependOnClassesThat(resideInAnyPackage("org.apache.calcite..", "dev.lockstep.calcite.."))
        .because("a node can do without it")
        .check(CLASSES);
  }

  @Test
  void onlyOnePackageKnowsRocksDb() {
    noClasses()
        .that(not("dev.lockstep.server.legacy.rocksdb"))
        .should()
        .dependOnClassesThat(resideInAPackage("org.rocksdb.."))
        .because("a running node does not have it")
        .check(CLASSES);
  }

  @Test
  void serverKnowsNoLibraryForMetrics() {
    noClasses()
        .that(resideInAPackage("dev.lockstep.server.."))
        .should()
        .dependOnClassesThat(resideInAnyPackage("io.micrometer..", "io.prometheus.."))
        .because("a node's parts tell Measurements what happens")
        .check(CLASSES);
  }

  @Test
  void packagesOfTheServerFormNoCycle() {
    slices()
        .matching("dev.lockstep.server.(**)")
        .should()
        .beFreeOfCycles()
        .ignoreDependency(NODE_FACADE, resideInAPackage("dev.lockstep.server.node.."))
        .allowEmptyShould(true)
        .check(CLASSES);
  }

  /** The server's packages from the ground up: each may use those before it. */
  @Test
  void packagesOfTheServerUseOnlyLowerOnes() {
    String[] floors = {
      "thread",
      "share",
      "disk",
      "tls",
      "log",
      "access",
      "command",
      "state",
      "state.snapshot",
      "compare",
      "confirm",
      "legacy",
      "execute",
      "apply",
      "lock",
      "policy",
      "keys",
      "transaction.state",
      "transaction.range",
      "transaction.script",
      "transaction.shared",
      "transaction.locking",
      "transaction.rows",
      "transaction.workspace",
      "transaction.forupdate",
      "transaction",
      "transaction.autocommit",
      "store",
      "backup",
      "metrics",
      "placement",
      "history",
      "crash",
      "request",
      "query",
      "waiting",
      "proposal",
      "sequence",
      "namedlock",
      "maintenance",
      "write",
      "step",
      "client",
      "net",
      "log.jraft.request",
      "log.jraft.internals",
      "log.jraft.snapshot",
      "log.jraft.transport",
      "log.jraft.storage",
      "log.jraft",
      "node",
      "node.directory",
      "node.admin",
      "node.membership",
      "node.repair",
      "node.runtime",
      "node.placement",
      "health",
      "monitor",
      "web",
      "cli.common",
      "cli.start",
      "cli.doctor",
      "cli.admin",
      "cli"
    };
    checkFloors("dev.lockstep.server.", floors);
  }

  private static void checkFloors(String prefix, String[] floors) {
    List<String> packages = Arrays.stream(floors).map(prefix::concat).toList();
    List<String> upwards = new ArrayList<>();
    for (int i = 0; i < packages.size(); i++) {
      Set<String> higher = Set.copyOf(packages.subList(i + 1, packages.size()));
      CLASSES.getPackage(packages.get(i)).getClasses().stream()
          .filter(NODE_FACADE.negate())
          .flatMap(user -> user.getDirectDependenciesFromSelf().stream())
          .filter(dependency -> higher.contains(dependency.getTargetClass().getPackageName()))
          .forEach(dependency -> upwards.add(dependency.getDescription()));
    }
    assertThat(upwards).as("uses of a package on a higher floor").isEmpty();
  }

  private static ArchRule onlyTheJdkAnd(String... packages) {
    return noClasses()
        .that(resideInAPackage(packages[0]))
        .should()
        .dependOnClassesThat(
            DescribedPredicate.not(resideInAnyPackage(packages))
                .and(
                    DescribedPredicate.not(
                        resideInAnyPackage("java..", "javax..", "org.xml.sax.."))))
        .allowEmptyShould(true);
  }

  private static ArchRule noOtherModuleFrom(String... packages) {
    return noClasses()
        .that(resideInAPackage(packages[0]))
        .should()
        .dependOnClassesThat(resideInAPackage("dev.lockstep..").and(not(packages)))
        .allowEmptyShould(true);
  }

  private static DescribedPredicate<JavaClass> not(String... packages) {
    return DescribedPredicate.not(resideInAnyPackage(packages));
  }
}
