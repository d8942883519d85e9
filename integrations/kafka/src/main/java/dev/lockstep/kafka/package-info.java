/** A Kafka Connect source that writes a change feed to Kafka, in Debezium's format. */
package dev.lockstep.kafka;
