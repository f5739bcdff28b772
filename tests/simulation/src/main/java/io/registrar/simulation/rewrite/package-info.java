/**
 * Makes copies of the JDK's classes and the product's, whose threads, clocks and devices are
 * simulated.
 */
package io.registrar.simulation.rewrite;
