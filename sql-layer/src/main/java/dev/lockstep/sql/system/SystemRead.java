package dev.lockstep.sql.system;

import java.util.List;
import java.util.Set;

/**
 * What a statement reads in the schema {@code lockstep}.
 *
 * @param tables the system tables that its program opens; none if it reads their definitions alone
 * @param content names of the tables of the database that it reads besides
 * @param forAdministrators whether only they may do it, whatever the tables: it calls one of the
 *     functions that end what others do, or reads a table of SQLite's that may tell of any rows
 */
public record SystemRead(Set<SystemTable> tables, List<String> content, boolean forAdministrators) {
  public SystemRead {
    tables = Set.copyOf(tables);
    content = List.copyOf(content);
  }

  public SystemRead(Set<SystemTable> tables, List<String> content) {
    this(tables, content, false);
  }
}
