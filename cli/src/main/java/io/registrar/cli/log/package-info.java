/**
 * {@code registrar log}: inspects a member's log that no process has open.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.cli.log;

import org.jspecify.annotations.NullMarked;
