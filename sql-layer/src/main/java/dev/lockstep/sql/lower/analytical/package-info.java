/** Hands the query forms that SQLite lacks, such as grouping sets, to a {@link QueryTranslator}. */
package dev.lockstep.sql.lower.analytical;
