/**
 * The values that the public API of the log names: members, positions and memberships. The protocol
 * is in {@code io.registrar.log.internal.consensus}.
 */
@NullMarked
package io.registrar.log.paxos;

import org.jspecify.annotations.NullMarked;
