/**
 * Folds functions and BEFORE triggers into the statements that use them. {@code BodyEvaluator}
 * turns a body into {@code Bindings}, and {@code LetExpression} writes those as SQL. {@code
 * FunctionFolding} and {@code TriggerFolding} put that SQL in place.
 */
package dev.lockstep.sql.routine.fold;
