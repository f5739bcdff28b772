/**
 * The proposer: {@link Coordinator} goes from idle through pre-vote and prepare to accept, for the
 * requests in {@link ProposalQueue}. Also the leader lease and quorum reads.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.log.internal.consensus.leader;

import org.jspecify.annotations.NullMarked;
