/**
 * {@code registrar snapshot}: saves, inspects and restores snapshot files.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.cli.snapshot;

import org.jspecify.annotations.NullMarked;
