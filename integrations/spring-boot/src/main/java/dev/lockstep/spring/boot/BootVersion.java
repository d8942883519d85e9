package dev.lockstep.spring.boot;

import java.util.Optional;

/** Names the supported versions of Spring Boot. Others are not refused, since much works there. */
final class BootVersion {
  private BootVersion() {}

  /** Returns the warning for an unsupported version. Null stands for an unknown one. */
  static Optional<String> warning(String version) {
    return version != null && version.matches("(?!3\\.5\\.|4\\.)\\d+\\..*")
        ? Optional.of(
            "lockstep-spring-boot-starter needs Spring Boot 3.5 or 4, but this is Spring Boot "
                + version)
        : Optional.empty();
  }
}
