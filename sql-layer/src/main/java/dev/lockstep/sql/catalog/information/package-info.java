/**
 * The views of {@code information_schema} and {@code pg_catalog}, whose rows become a part of the
 * query that reads them.
 */
package dev.lockstep.sql.catalog.information;
