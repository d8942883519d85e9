package dev.lockstep.hibernate;

import static org.hibernate.id.factory.internal.IdentifierGeneratorUtil.createLegacyIdentifierGenerator;

import java.util.Set;
import org.hibernate.dialect.Dialect;
import org.hibernate.id.enhanced.SequenceStyleGenerator;
import org.hibernate.id.enhanced.TableGenerator;
import org.hibernate.mapping.SimpleValue;

/**
 * Replaces Hibernate's generators that count in a table {@linkplain
 * SequenceTableGenerator#inPlaceOf with Lockstep's}. This class is for Hibernate 6, where an id's
 * mapping holds only the generator's name, unless an annotation supplies a custom generator.
 */
final class GeneratorsOfHibernate6 {
  private static final Set<String> IN_TABLES =
      Set.of(
          SequenceStyleGenerator.class.getName(),
          "sequence",
          "enhanced-sequence",
          TableGenerator.class.getName(),
          "enhanced-table");

  private GeneratorsOfHibernate6() {}

  static void replace(SimpleValue id, Dialect dialect) {
    if (id.getCustomIdGeneratorCreator() == null
        && IN_TABLES.contains(id.getIdentifierGeneratorStrategy())) {
      id.setCustomIdGeneratorCreator(context ->
          SequenceTableGenerator.inPlaceOf(
              createLegacyIdentifierGenerator(
                  id,
                  context.getIdentifierGeneratorFactory(),
                  dialect,
                  null,
                  null,
                  context.getRootClass())));
    }
  }
}
