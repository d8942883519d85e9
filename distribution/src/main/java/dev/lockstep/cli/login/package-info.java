/** Login options and database addresses for the commands that run SQL. */
package dev.lockstep.cli.login;
