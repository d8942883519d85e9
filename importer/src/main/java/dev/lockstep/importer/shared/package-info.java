/** What imports share with the commands {@code dump}, {@code sql} and {@code check}. */
package dev.lockstep.importer.shared;
