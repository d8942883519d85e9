package dev.lockstep.hibernate;

import static org.hibernate.id.factory.internal.IdentifierGeneratorUtil.createLegacyIdentifierGenerator;

import java.util.Set;
import org.hibernate.dialect.Dialect;
import org.hibernate.id.enhanced.SequenceStyleGenerator;
import org.hibernate.mapping.SimpleValue;

/**
 * Replaces Hibernate's sequence-based generator of entity ids with {@link SequenceTableGenerator}.
 * This class is for Hibernate 6, where an id's mapping holds only the generator's name, unless an
 * annotation supplies a custom generator.
 */
final class GeneratorsOfHibernate6 {
  private static final Set<String> SEQUENCES =
      Set.of(SequenceStyleGenerator.class.getName(), "sequence", "enhanced-sequence");

  private GeneratorsOfHibernate6() {}

  static void replace(SimpleValue id, Dialect dialect) {
    if (id.getCustomIdGeneratorCreator() == null
        && SEQUENCES.contains(id.getIdentifierGeneratorStrategy())) {
      id.setCustomIdGeneratorCreator(
          context ->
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
