package io.registrar.campaign.check;

import java.time.Duration;

/**
 * An expiring record since its last write. Times are true ones, in microseconds since the
 * campaign's start.
 *
 * @param writer the master that stamped it
 * @param asked just before the stamp was taken
 * @param written just after
 * @param stamp what the writer took for the time
 */
public record Tenure(
    String id, Duration retention, String writer, long asked, long written, long stamp) {}
