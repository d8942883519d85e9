/**
 * The binder's result: the user's tree with the type of each expression and the meaning of each
 * name.
 */
package dev.lockstep.sql.bind.tree;
