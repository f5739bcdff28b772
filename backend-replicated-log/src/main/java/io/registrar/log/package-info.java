/**
 * A standalone replicated log. Start with {@link ReplicatedLog}. The registry's storage ({@code
 * io.registrar.log.registry}) is built on the same members.
 */
@NullMarked
package io.registrar.log;

import org.jspecify.annotations.NullMarked;
