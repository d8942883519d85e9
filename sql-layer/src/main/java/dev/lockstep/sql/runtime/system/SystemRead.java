package dev.lockstep.sql.runtime.system;

import java.util.List;
import java.util.Set;

/**
 * A statement's use of the {@code lockstep} schema.
 *
 * @param tables the system tables opened; empty if only their definitions are read
 * @param content the names of the ordinary tables that are also read
 * @param shadowed the system tables whose names the statement uses for ordinary tables or views
 * @param forAdministrators whether only administrators may run the statement, because it cancels
 *     other clients' work or reads an SQLite table that could reveal any row
 */
public record SystemRead(
    Set<SystemTable> tables,
    List<String> content,
    Set<SystemTable> shadowed,
    boolean forAdministrators) {
  public SystemRead {
    tables = Set.copyOf(tables);
    content = List.copyOf(content);
    shadowed = Set.copyOf(shadowed);
  }

  public SystemRead(Set<SystemTable> tables, List<String> content) {
    this(tables, content, Set.of(), false);
  }
}
