/**
 * A standby's campaign for the lease. {@link io.registrar.leader.internal.candidacy.Candidacy}
 * lists every reason why a standby holds back.
 */
package io.registrar.internal.elector.candidacy;
