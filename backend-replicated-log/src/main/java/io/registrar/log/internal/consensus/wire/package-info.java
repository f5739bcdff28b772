/**
 * The binary encoding that messages and durable records are built from.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.log.internal.consensus.wire;

import org.jspecify.annotations.NullMarked;
