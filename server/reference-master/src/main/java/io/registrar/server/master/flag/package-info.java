/**
 * Parses the master's flags from the command line, the environment and a file.
 *
 * <p>Internal: any release may change it.
 */
package io.registrar.server.master.flag;
