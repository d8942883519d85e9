package dev.lockstep.web;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.tls.TlsFiles;
import org.junit.jupiter.api.Test;

final class WebArchitectureTest {
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .importUrl(WebPort.class.getProtectionDomain().getCodeSource().getLocation());

  @Test
  void packagesFormNoCycle() {
    slices().matching("dev.lockstep.(**)").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void thePortCannotActAsANode() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(NodeSecurity.class, TlsFiles.class)
        .check(CLASSES);
  }
}
