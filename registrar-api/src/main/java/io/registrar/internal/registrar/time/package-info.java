/**
 * Decides which time stamps are old enough to expire. It checks the leader's clock against a second
 * clock, such as another machine's, or against the time for which masters have led, as their
 * monotonic clocks measured it. Any one clock may be wrong.
 */
package io.registrar.internal.registrar.time;
