package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.Mention;
import dev.lockstep.sql.catalog.Mention.Way;
import dev.lockstep.sql.catalog.Mentions;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Carries a rename into one form of a definition, so that each name keeps its meaning and each
 * result its label.
 *
 * <p>Mostly the new name replaces the old one. Where it cannot, as after USING, the definition
 * reads the table through a subquery that has the old name: {@code (SELECT new AS old, b FROM t) AS
 * t}. PostgreSQL writes a list of aliases there, but that would break with the next new column.
 */
final class RenamedText {
  private final Rename rename;
  private final Mentions mentions;
  private final Mentions.Layout layout;
  private final Catalog catalog;
  private final EditedText edited;

  /** Takes a text, with what it mentions in a catalog from before the rename. */
  RenamedText(String sql, Mentions mentions, Rename rename, Catalog catalog) {
    this.rename = rename;
    this.mentions = mentions;
    this.layout = mentions.layout();
    this.catalog = catalog;
    this.edited = EditedText.ofNames(sql);
  }

  /**
   * Returns the new text, or null if no text is known to mean the same.
   *
   * @param keepsImpliedLabels whether a result such as {@code a::text} has the name of its column
   */
  String text(boolean keepsImpliedLabels) throws SQLException {
    boolean isDone =
        mentions.isExact()
            && (rename.column() == null ? renameTable() : renameColumn(keepsImpliedLabels));
    return isDone ? edited.current() : null;
  }

  /** If the new name has another meaning here, each entry keeps the old one as its alias. */
  private boolean renameTable() {
    boolean hasWholeRow =
        mentions
            .of(Mention.Qualifier.class)
            .anyMatch(row ->
                layout.bareNames().stream().anyMatch(name -> name.span().equals(row.span())));
    boolean isTaken =
        (layout.sources().contains(newName()) && !isRespelling())
            || (hasWholeRow && isNewNameTaken());
    for (Mention mention : mentions.all()) {
      if (!isRenamed(mention.table()) || mention instanceof Mention.Column) {
        continue;
      }
      Span span = mention.span();
      if (isTaken && mention instanceof Mention.Entry entry) {
        // The schema tells the table from a common table.
        boolean hasSchema = ((QueryTree.Named) entry.join().source()).schema() != null;
        edited.replace(span, (hasSchema ? "" : "main.") + rename.spelling() + aliasFor(entry));
      } else if (!isTaken || !(mention instanceof Mention.Qualifier qualifier)) {
        edited.replace(span, rename.spelling());
      } else if (!qualifier.isOfEntry()) {
        return false;
      }
    }
    return true;
  }

  private String aliasFor(Mention.Entry entry) {
    return entry.join().alias() == null ? " AS " + edited.original(entry.span()) : "";
  }

  private boolean renameColumn(boolean keepsImpliedLabels) throws SQLException {
    List<Mention.Column> uses =
        mentions
            .of(Mention.Column.class)
            .filter(use -> use.is(rename.table(), rename.column()))
            .toList();
    boolean keepsOldName = needsOldName(uses);
    Set<Span> renamed = new HashSet<>();
    for (Mention.Column use : uses) {
      boolean isNamed = use.way() == Way.NAME || use.way() == Way.EVENT;
      if (isNamed && !(keepsOldName && use.isOfEntry())) {
        edited.replace(use.span(), rename.spelling());
        renamed.add(use.span());
      }
    }
    for (Mentions.BareName name : layout.bareNames()) {
      boolean isRenamed = renamed.contains(name.span());
      if (isRenamed ? isNewNameTaken() : hasNewName(name) && !(keepsOldName && !changesRows())) {
        if (name.qualifier() != null) {
          String qualifier = SqlNames.quoted(name.qualifier());
          edited.replace(name.span(), qualifier + "." + edited.current(name.span()));
        } else if (isRenamed) {
          return false;
        }
      }
    }
    for (Mentions.Label label : layout.labels()) {
      if (renamed.contains(label.column()) && (keepsImpliedLabels || !label.isImplied())) {
        edited.replace(
            label.result(),
            edited.current(label.result()) + " AS " + edited.original(label.column()));
      }
    }
    if (keepsOldName) {
      return readThroughSubqueries();
    }
    starsWith(uses).forEach(star -> edited.replace(star.span(), listOf(star)));
    return true;
  }

  /** Whether the entries of the table must go on showing the column under its old name. */
  private boolean needsOldName(List<Mention.Column> uses) {
    Set<Span> places = uses.stream().map(Mention::span).collect(Collectors.toSet());
    return uses.stream().anyMatch(use -> use.way() == Way.MATCH)
        || (layout.mergesColumns() && isNewNameTaken())
        || starsWith(uses).anyMatch(star -> star.fields().isEmpty())
        || layout.bareNames().stream()
            .filter(name -> name.qualifier() == null)
            .anyMatch(name -> places.contains(name.span()) ? isNewNameTaken() : hasNewName(name));
  }

  private Stream<Mentions.Star> starsWith(List<Mention.Column> uses) {
    return layout.stars().stream()
        .filter(Mentions.Star::isLabelled)
        .filter(star -> uses.stream().anyMatch(use -> use.span().equals(star.span())));
  }

  private String listOf(Mentions.Star star) {
    List<String> columns = new ArrayList<>();
    for (Mentions.Field field : star.fields()) {
      String name = SqlNames.quoted(field.name());
      boolean isRenamed = isRenamed(field.table()) && SqlNames.same(rename.column(), field.name());
      columns.add(
          SqlNames.quoted(field.source())
              + "."
              + (isRenamed ? rename.spelling() + " AS " + name : name));
    }
    return String.join(", ", columns);
  }

  /** Lists only the columns in use, so that the others can still be dropped. */
  private boolean readThroughSubqueries() throws SQLException {
    List<String> columns = new ArrayList<>();
    for (CatalogTable.Column column : catalog.columnsOf(rename.table())) {
      String name = SqlNames.quoted(column.name());
      if (SqlNames.same(rename.column(), column.name())) {
        columns.add(rename.spelling() + " AS " + name);
      } else if (!mentions.waysOf(rename.table(), column.name()).isEmpty()) {
        columns.add(name);
      }
    }
    for (Mention.Entry entry : mentions.of(Mention.Entry.class).toList()) {
      if (isRenamed(entry.table()) && entry.join().columns().isEmpty()) {
        if (entry.join().hint() != null) {
          return false;
        }
        Span table = new Span(entry.join().span().start(), entry.span().end());
        String name = edited.original(entry.span());
        String query = "(SELECT %s FROM %s)".formatted(String.join(", ", columns), inMain(entry));
        boolean isTableCommand =
            !name.equals(edited.original(table))
                && Words.of(edited.original(table)).are(0, "TABLE");
        edited.replace(table, (isTableCommand ? "SELECT * FROM " : "") + query + aliasFor(entry));
      }
    }
    return true;
  }

  private String inMain(Mention.Entry entry) {
    boolean hasSchema = ((QueryTree.Named) entry.join().source()).schema() != null;
    return (hasSchema ? "main." : "") + edited.original(entry.span());
  }

  /** Whether a statement changes the table, whose columns then need no entry of FROM. */
  private boolean changesRows() {
    return mentions.of(Mention.Target.class).anyMatch(target -> isRenamed(target.table()));
  }

  /** Whether the renamed column could take the place of what a name means now. */
  private boolean hasNewName(Mentions.BareName name) {
    return !isRespelling()
        && SqlNames.same(newName(), name.name())
        && mentions.tables().contains(SqlNames.lower(rename.table()));
  }

  private boolean isNewNameTaken() {
    return !isRespelling() && layout.columns().contains(newName());
  }

  private boolean isRespelling() {
    return SqlNames.same(rename.oldName(), newName());
  }

  private String newName() {
    return SqlNames.lower(rename.newName());
  }

  private boolean isRenamed(String table) {
    return SqlNames.same(rename.table(), table);
  }
}
