/** The parts of a named operation, and how its inputs and results become JSON. */
package io.registrar.internal.elector.definition;
