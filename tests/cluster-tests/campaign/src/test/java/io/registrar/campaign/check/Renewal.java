package io.registrar.campaign.check;

import java.time.Duration;
import java.util.List;

/**
 * An acknowledged write of an expiring record. It proves that its term could commit then.
 *
 * @param asked in microseconds since the campaign's start, like {@code answered}
 * @param skew between the leader's clock and its reading of another machine's; zero without one
 * @param found the expiring records that were there
 */
public record Renewal(String term, long asked, long answered, Duration skew, List<Tenure> found) {}
