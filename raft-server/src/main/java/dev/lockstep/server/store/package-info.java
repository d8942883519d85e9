/** The interface to object stores such as S3 buckets. */
package dev.lockstep.server.store;
