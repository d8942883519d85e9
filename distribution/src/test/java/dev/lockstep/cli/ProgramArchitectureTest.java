package dev.lockstep.cli;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

final class ProgramArchitectureTest {
  private static final String IMPORTER = "dev.lockstep.importer";
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .importUrl(Main.class.getProtectionDomain().getCodeSource().getLocation());

  @Test
  void commandsUseOnlyTheOpenPackagesOfTheImporter() {
    noClasses()
        .should()
        .dependOnClassesThat(
            resideInAPackage(IMPORTER + "..")
                .and(
                    resideOutsideOfPackages(
                        IMPORTER,
                        IMPORTER + ".api",
                        IMPORTER + ".shared",
                        IMPORTER + ".meaning",
                        IMPORTER + ".dumpformat")))
        .check(CLASSES);
  }
}
