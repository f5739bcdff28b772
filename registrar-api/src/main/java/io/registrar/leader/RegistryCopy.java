package io.registrar.leader;

import io.registrar.record.Registry;
import java.time.Duration;

/**
 * [For embedders] A possibly stale copy of the records.
 *
 * @param registry the records
 * @param age every commit that was acknowledged longer ago than this is among them; at a leader, it
 *     counts from the last commit or confirmation of its lead, and is zero if the storage has no
 *     election
 */
public record RegistryCopy(Registry registry, Duration age) {}
