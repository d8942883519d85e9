/** Infrastructure shared by all requests: outcomes, worker threads, memory limits and failures. */
package dev.lockstep.server.request;
