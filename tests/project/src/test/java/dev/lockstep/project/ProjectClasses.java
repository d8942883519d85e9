package dev.lockstep.project;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;

/** Lockstep's classes, imported once for all tests because an import takes many seconds. */
final class ProjectClasses {
  static final JavaClasses ALL = new ClassFileImporter().importPackages("dev.lockstep");

  private ProjectClasses() {}
}
