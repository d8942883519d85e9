/** A music shop's REST service, built on Spring Boot and run as several instances. */
package dev.lockstep.examples.spring;
