package io.registrar.log.registry;

import java.util.Map;

/**
 * [For embedders] The status of a member.
 *
 * @param sentence a human-readable summary
 * @param figures metrics, named as in {@code docs/replicated-log.md}
 */
public record MemberStatus(String sentence, Map<String, Long> figures) {
  public MemberStatus {
    figures = Map.copyOf(figures);
  }
}
