/** Example applications that use Lockstep. */
package dev.lockstep.examples;
