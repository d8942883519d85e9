/** Owners and rights: how they are stored, how replicas keep them, and what they allow. */
@NullMarked
package dev.lockstep.sql.runtime.access;

import org.jspecify.annotations.NullMarked;
