package dev.lockstep.hibernate;

import org.hibernate.boot.model.relational.Database;
import org.hibernate.boot.model.relational.SqlStringGenerationContext;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.id.PersistentIdentifierGenerator;
import org.hibernate.id.enhanced.Optimizer;
import org.hibernate.id.enhanced.TableGenerator;

/** Runs Hibernate's generator for {@code GenerationType.TABLE} in a {@link SideSession}. */
final class SideTableGenerator implements PersistentIdentifierGenerator {
  private static final long serialVersionUID = 1;

  private final transient TableGenerator hibernates;

  SideTableGenerator(TableGenerator hibernates) {
    this.hibernates = hibernates;
  }

  @Override
  public void registerExportables(Database database) {
    hibernates.registerExportables(database);
  }

  @Override
  public void initialize(SqlStringGenerationContext context) {
    hibernates.initialize(context);
  }

  @Override
  public Optimizer getOptimizer() {
    return hibernates.getOptimizer();
  }

  /** Returns the Java type of the ids. Called by Hibernate 7. */
  public Class<?> getGeneratedType() {
    return hibernates.getIdentifierType().getReturnedClass();
  }

  @Override
  public Object generate(SharedSessionContractImplementor session, Object entity) {
    return SideSession.generate(session, side -> hibernates.generate(side, entity));
  }
}
