/** The command {@code lockstep doctor}, which checks machines, certificates, ports and clusters. */
package dev.lockstep.server.cli.doctor;
