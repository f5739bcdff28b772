package io.registrar.campaign;

import java.util.List;

/** The kinds of round. After each, the cluster must settle, and its history is checked. */
enum Round {
  /** A {@link TriggeredFault} alone, because other faults and the operator would spoil most. */
  SKIRMISH,
  /** Many short faults. */
  HAIL,
  /** A triggered fault, more faults that overlap with it, and the operator. */
  STORM,
  /** A {@link Trial}. */
  TRIAL;

  /** Every kind comes within the first minute or so. */
  static final List<Round> CYCLE =
      List.of(SKIRMISH, HAIL, STORM, TRIAL, SKIRMISH, HAIL, SKIRMISH, TRIAL, HAIL, SKIRMISH);
}
