/** The driver's service provider interfaces, loaded by {@link java.util.ServiceLoader}. */
package dev.lockstep.jdbc.spi;
