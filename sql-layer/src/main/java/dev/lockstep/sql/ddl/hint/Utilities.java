package dev.lockstep.sql.ddl.hint;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Hint;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.Utility;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/** Skips, simplifies or refuses the {@link Utility} statement with this text. */
record Utilities(String sql, Catalog catalog) {

  static final String LOCK = "LOCK TABLE is ignored: a transaction that conflicts fails with 40001";

  /** The extensions that add no unknown type, so that whatever is missing fails when it is used. */
  private static final Set<String> EXTENSIONS =
      Set.of(
          "bloom",
          "btree_gin",
          "btree_gist",
          "citext",
          "fuzzystrmatch",
          "intarray",
          "moddatetime",
          "pg_buffercache",
          "pg_prewarm",
          "pg_stat_statements",
          "pg_trgm",
          "pgcrypto",
          "pgstattuple",
          "plpgsql",
          "tablefunc",
          "unaccent",
          "uuid-ossp");

  Hints translate(Utility utility) throws StatementException, SQLException {
    if (utility instanceof Utility.Plain plain) {
      return Hints.skip(warning(plain));
    } else if (utility instanceof Utility.CreateExtension create) {
      return createExtension(create.name());
    } else if (utility instanceof Utility.CreateCollation create) {
      return new CollationChanges(catalog).create(create);
    } else if (utility instanceof Utility.DropCollation drop) {
      return new CollationChanges(catalog).drop(drop);
    } else if (utility instanceof Utility.DefaultCollation set) {
      return new CollationChanges(catalog).setDefault(set.name());
    } else if (utility instanceof Utility.DropAbsent drop) {
      return Hints.skip("nothing is dropped: Lockstep has no " + drop.kind());
    } else if (utility instanceof Utility.DropTrigger drop) {
      return dropTrigger(drop);
    } else if (utility instanceof Utility.CommentOnRelation comment) {
      return discardComment(comment.name());
    } else if (utility instanceof Utility.Lock lock) {
      requireRelations(lock.tables());
      return Hints.skip(LOCK);
    } else if (utility instanceof Utility.Reindex reindex) {
      requireRelations(reindex.tables());
      return Hints.skip("this form of REINDEX is ignored: indexes keep no dead entries");
    } else if (utility instanceof Utility.Maintain maintain) {
      return maintain(maintain);
    } else if (utility instanceof Utility.AnalyzeVerbose) {
      return catalog.isUsed("verbose")
          ? new Hints(sql, List.of())
          : maintain(new Utility.Maintain(false, true, List.of()));
    } else if (utility instanceof Utility.Reset reset) {
      return SessionSettings.reset(reset.name());
    } else if (utility instanceof Utility.Show show) {
      return SessionSettings.show(show.name());
    }
    return SessionSettings.translate((Utility.Setting) utility);
  }

  private static String warning(Utility.Plain statement) {
    return switch (statement) {
      case CHANGE_EXTENSION ->
          "no extension is changed or dropped: what Lockstep has of it is built in";
      case CLUSTER -> DefinitionHints.warning(Hint.Topic.CLUSTER);
      case COMMENT -> "the comment is discarded: only tables, views and columns keep one";
      case SET_ISOLATION -> "the isolation level is ignored: transactions are serializable";
      case SET_OWNER -> "OWNER TO is ignored: a collation has no owner";
      case STATISTICS -> "extended statistics are ignored: ANALYZE measures the indexes";
    };
  }

  /** A statement that is not skipped goes on to the later stages, which refuse an unknown name. */
  private Hints discardComment(ObjectName relation) {
    String warning = warning(Utility.Plain.COMMENT);
    return isImplicit(relation) ? Hints.skip(warning) : new Hints(sql, List.of(warning));
  }

  private static Hints createExtension(ObjectName extension) throws StatementException {
    String name = SqlNames.lower(extension.name());
    if (!EXTENSIONS.contains(name)) {
      throw Refusal.unsupported(
              "the extension "
                  + name
                  + " is not supported; leave it out, and use built-in types such as JSONB or TEXT")
          .at(extension.span());
    }
    return Hints.skip(
        "the extension "
            + name
            + " is not installed: its functions are built in, or refused when they are used");
  }

  /** SQLite's DROP TRIGGER names no table, so it could drop the trigger of another one. */
  private Hints dropTrigger(Utility.DropTrigger drop) throws StatementException, SQLException {
    ObjectName table = drop.table();
    if (isOfThisSchema(table)
        && catalog.triggers(table.name()).stream()
            .anyMatch(each -> SqlNames.same(each.name(), drop.trigger().name()))) {
      return new Hints(sql.substring(0, drop.trigger().span().end()), List.of());
    } else if (drop.ifExists()) {
      return Hints.skip("nothing is dropped: the table has no such trigger");
    }
    requireRelation(table);
    throw Refusal.of(
            SqlState.UNDEFINED_OBJECT,
            "no such trigger: " + drop.trigger().span().in(sql) + " on " + table.span().in(sql))
        .at(drop.trigger().span());
  }

  private Hints maintain(Utility.Maintain maintain) throws StatementException, SQLException {
    List<ObjectName> tables = maintain.tables();
    requireRelations(tables);
    String analyze = tables.size() == 1 ? "ANALYZE " + Words.name(tables.get(0).name()) : "ANALYZE";
    String warning =
        maintain.vacuums()
            ? "this form of VACUUM frees no space: plain VACUUM compacts the whole database"
            : "the options of ANALYZE are ignored: it measures whole tables";
    return new Hints(maintain.analyzes() ? analyze : "", List.of(warning));
  }

  private void requireRelations(List<ObjectName> names) throws StatementException, SQLException {
    for (ObjectName name : names) {
      requireRelation(name);
    }
  }

  /** Fails unless a table, view, sequence or index has this name. */
  void requireRelation(ObjectName name) throws StatementException, SQLException {
    if (!isOfThisSchema(name) || !(catalog.isUsed(name.name()) || isImplicit(name))) {
      throw Refusal.of(SqlState.UNDEFINED_TABLE, "no such table: " + name.span().in(sql))
          .at(name.span());
    }
  }

  /** Whether PostgreSQL would give this name to a key's index or a serial column's sequence. */
  private static boolean isImplicit(ObjectName name) {
    return SqlNames.lower(name.name()).matches(".+_(seq|pkey|key)\\d*");
  }

  private boolean isOfThisSchema(ObjectName name) {
    return name.schema() == null || catalog.isThisSchema(name.schema());
  }
}
