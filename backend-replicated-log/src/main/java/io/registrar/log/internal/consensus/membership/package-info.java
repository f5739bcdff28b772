/**
 * Membership: {@link Bootstrap} creates an ensemble, {@link MemberJoin} brings a new or wiped
 * replica in, and {@link MemberReplacement} is the leader's side of that.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.log.internal.consensus.membership;

import org.jspecify.annotations.NullMarked;
