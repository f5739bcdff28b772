/**
 * Verbs that change one record through a master's admin port.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.cli.repair;

import org.jspecify.annotations.NullMarked;
