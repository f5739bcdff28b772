/**
 * A standby's campaign for the lease. {@link Candidacy} lists every reason why a standby holds
 * back.
 */
package io.registrar.internal.elector.candidacy;
