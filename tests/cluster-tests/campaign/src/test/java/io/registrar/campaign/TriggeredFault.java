package io.registrar.campaign;

import io.registrar.campaign.cluster.Moment;

/**
 * The plan of a fault that waits for its moment. Before it, one master's links may have delay, and
 * another be deaf.
 *
 * @param disks which are slow before it, to hold the window open
 * @param millis how long the fault lasts, unless another master takes over before
 * @param seed for the fault's own choices
 */
record TriggeredFault(
    Moment moment,
    Fault fault,
    Target target,
    SlowDisks disks,
    Sequel sequel,
    int millis,
    long seed) {
  enum Target {
    /** The machine at which the moment was seen. */
    SCENE,
    LEADER,
    /** A master that does not lead, if there is one. */
    STANDBY,
    /** Of the machines that store the records. */
    MAJORITY,
    /** All that store the records. */
    KEEPERS
  }

  /** Of the machines that store the records. */
  enum SlowDisks {
    NONE,
    /** Work then queues up behind the leading master's sync. */
    THE_LEADERS,
    /** The leading master is then ahead of everybody. */
    THE_OTHERS
  }

  enum Sequel {
    NONE,
    /** It is killed while it waits for an outcome, and so leaves its files as they are. */
    LEADER_DIES
  }
}
