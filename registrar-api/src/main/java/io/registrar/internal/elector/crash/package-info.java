/**
 * Crash detection: a leader holds a port open, and a standby that is refused there ends its
 * leadership without waiting for the lease. Begin at {@link CrashDetection}.
 */
package io.registrar.internal.elector.crash;
