/** Locks for ShedLock, so that a scheduled method runs on one instance. */
package io.registrar.shedlock;
