/** Formats and parses texts, numbers and dates by templates, in English on every node. */
package dev.lockstep.sql.runtime.format;
