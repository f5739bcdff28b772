/**
 * Runs threads one at a time, in virtual time. The JDK's own classes call this package, so it is
 * added to the module {@code java.base}, and uses nothing else.
 */
package io.registrar.simulation.kernel;
