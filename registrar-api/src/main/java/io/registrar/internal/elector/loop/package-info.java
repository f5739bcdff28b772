/**
 * The elector's thread. {@link io.registrar.leader.internal.loop.ElectorLoop} opens the storage,
 * campaigns, takes over and leads, again and again. {@code ElectorState} assembles the parts that
 * it uses, from the packages {@code candidacy}, {@code state}, {@code term} and {@code storage}.
 * Each of those uses only the ones after it.
 */
package io.registrar.internal.elector.loop;
