/** The operators' commands: status, members, backup, restore and repair. */
package dev.lockstep.server.cli.admin;
