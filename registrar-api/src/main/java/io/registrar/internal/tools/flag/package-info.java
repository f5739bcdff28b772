/** Reads a program's flags from its command line, its environment and a file. */
package io.registrar.internal.tools.flag;
