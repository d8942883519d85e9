/**
 * What only earlier releases and their formats need: the markers in stored definitions, and what
 * the translator must avoid for them. What it reads must never change. Replicas do not use it.
 */
package dev.lockstep.sql.legacy;
