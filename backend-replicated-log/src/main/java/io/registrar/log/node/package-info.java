/** A member's configuration: {@link LogOptions}. */
@NullMarked
package io.registrar.log.node;

import org.jspecify.annotations.NullMarked;
