package dev.lockstep.sql.bind.tree;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.RequiredKey;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.type.Site;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An INSERT, UPDATE, DELETE or MERGE whose names are resolved. */
public sealed interface BoundChange extends BoundStatement {
  CatalogTable table();

  List<BoundQuery.CommonTable> with();

  Results returning();

  @Override
  default Relation result() {
    return returning().relation();
  }

  /**
   * A column that receives a value.
   *
   * @param label {@code table.column}, for messages
   */
  record Target(String name, String label, ColumnType type) {}

  /** An entry of SET. For several columns, the value is a row or a subquery. */
  record Assignment(List<Target> targets, Bound value) {}

  /**
   * An ON CONFLICT clause.
   *
   * @param index the expressions that identify the index
   * @param constraint the columns of the key that ON CONSTRAINT names
   * @param clauses the condition of DO UPDATE, if it has one
   */
  record Upsert(
      List<String> exclusions,
      List<Bound> index,
      List<Relation.Column> constraint,
      List<Assignment> assignments,
      List<Bound> clauses) {}

  /**
   * INSERT.
   *
   * @param rows null for DEFAULT VALUES
   * @param assignsEachRow whether the values go to their columns directly, without a common type
   * @param key the key that must not get NULL, if there is one
   */
  record Insert(
      StatementTree.Insert tree,
      String source,
      Site site,
      CatalogTable table,
      List<BoundQuery.CommonTable> with,
      List<Target> targets,
      @Nullable BoundQuery rows,
      boolean assignsEachRow,
      @Nullable RequiredKey key,
      List<Upsert> upserts,
      Results returning)
      implements BoundChange {}

  /**
   * UPDATE or DELETE.
   *
   * @param key null unless SET must refuse NULL for it
   * @param setReadsTable whether a subquery in SET may read the table that changes
   * @param hasRowid whether a subquery can read the rowid of the table
   * @param clauses WHERE and the keys of ORDER BY
   * @param limits the expressions of LIMIT and OFFSET
   */
  record Searched(
      StatementTree.SearchedChange tree,
      String source,
      Site site,
      CatalogTable table,
      Source target,
      List<BoundQuery.CommonTable> with,
      BoundFrom from,
      List<Assignment> assignments,
      @Nullable RequiredKey key,
      boolean setReadsTable,
      boolean hasRowid,
      List<Bound> clauses,
      List<Bound> limits,
      Results returning)
      implements BoundChange {}

  /**
   * MERGE.
   *
   * @param deletion the condition of WHEN MATCHED THEN DELETE, if it has one
   * @param values the row of WHEN NOT MATCHED, for the {@code targets}
   */
  record Merge(
      StatementTree.Merge tree,
      String source,
      Site site,
      CatalogTable table,
      List<BoundQuery.CommonTable> with,
      BoundFrom from,
      List<Assignment> assignments,
      boolean hasRowid,
      List<Bound> deletion,
      List<Target> targets,
      @Nullable BoundQuery values,
      @Nullable RequiredKey key,
      Results returning)
      implements BoundChange {}
}
