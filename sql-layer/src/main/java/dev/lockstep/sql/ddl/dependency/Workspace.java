package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.ddl.source.CatalogChanges;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;

/** Collects the SQLite statements for one statement of a client, and shows their effect. */
public interface Workspace {
  /** Work that translates definitions. */
  interface Work<T> {
    T run() throws StatementException, SQLException;
  }

  /**
   * Returns the schema as the statements added so far leave it.
   *
   * @throws StatementException if one of them fails even on empty tables
   */
  Connection schema() throws StatementException, SQLException;

  /** Returns the model of the present {@link #schema}, with the written texts so far. */
  Schema model() throws StatementException, SQLException;

  /** Returns a catalog of the present {@link #model}, for work that no session affects. */
  default Catalog catalog() throws StatementException, SQLException {
    Schema model = model();
    return new Catalog(schema(), ClientOptions.DEFAULT, () -> model);
  }

  /** Returns the objects of the {@link #schema}, in any order, and often without building it. */
  List<StoredDefinition> objects() throws StatementException, SQLException;

  /** Translates a statement for the present {@link #schema}, without adding it. */
  List<AnalyzedStatement> compile(String sql) throws StatementException, SQLException;

  /** Like {@link #compile}, for a write that serves a definition and so fires no function. */
  AnalyzedStatement compileWithoutTriggers(String write) throws StatementException, SQLException;

  /** Returns the stored form of a CREATE TABLE, as if the table did not exist yet. */
  String compileAnew(String table, String createTable) throws StatementException, SQLException;

  /** Returns the time zone in which checks and indexes are translated. */
  ZoneId zone();

  /** Does some work with another {@link #zone}. */
  <T> T inZone(ZoneId zone, Work<T> work) throws StatementException, SQLException;

  /** Returns the specific names of the functions that a definition's text calls now. */
  List<String> functionsIn(String definition) throws StatementException, SQLException;

  /** Returns the stored catalog, in which a handler records what SQLite's schema cannot say. */
  CatalogChanges catalogChanges();

  /** Appends statements to those that will run. */
  void add(List<AnalyzedStatement> statements);

  /** Appends steps that only change rows. On the empty tables of the schema they might fail. */
  void addWrites(List<AnalyzedStatement> writes);

  /**
   * Lets the {@link #schema} show the effect of DDL that the caller itself puts into the result.
   */
  void assume(List<AnalyzedStatement> definitions);

  /** Appends a statement that needs no translation. */
  default void addVerbatim(String sql) {
    add(List.of(AnalyzedStatement.ofDefinition(sql)));
  }
}
