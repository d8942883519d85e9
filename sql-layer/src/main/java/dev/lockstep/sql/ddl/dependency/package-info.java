/** Makes the objects that depend on a table or function follow when it is renamed or changed. */
package dev.lockstep.sql.ddl.dependency;
