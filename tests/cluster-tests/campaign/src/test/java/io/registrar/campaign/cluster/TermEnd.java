package io.registrar.campaign.cluster;

import io.registrar.leader.LeaderEnd;

/**
 * What a master's listener was told when it had to stop leading.
 *
 * @param at on the history's scale
 */
public record TermEnd(long at, LeaderEnd.Reason reason, String explanation) {
  public boolean isHandOver() {
    return reason == LeaderEnd.Reason.RESIGNED;
  }
}
