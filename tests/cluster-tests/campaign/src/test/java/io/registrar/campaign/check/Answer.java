package io.registrar.campaign.check;

/** What a client was told about a write. */
public sealed interface Answer {
  /**
   * @param found the cell's value before
   */
  record Applied(long position, long found) implements Answer {}

  /** It had taken effect before under its key, with this result. */
  record Repeated(Applied first) implements Answer {}

  /** The cell had another value than expected, after so many writes with this chain. */
  record Refused(long position, long chain, long found) implements Answer {}

  /** It had no effect, and never will. */
  record Failed(String why) implements Answer {}

  /** The master said so, or died. */
  record Unknown(String why) implements Answer {}
}
