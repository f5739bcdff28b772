/**
 * Puts a leader's registrar together: the commit path of {@code commit}, the clocks, expiry,
 * watches and upgrades. Begin at {@code LeadingRegistrar}.
 */
package io.registrar.internal.registrar.leading;
