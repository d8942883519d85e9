/** Screens autocommit writes, tries long ones first, and turns their results into answers. */
package dev.lockstep.server.write;
