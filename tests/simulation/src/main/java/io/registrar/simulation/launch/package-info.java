/** The command: it prepares the rewritten classes, and runs seeds in JVMs that use them. */
package io.registrar.simulation.launch;
