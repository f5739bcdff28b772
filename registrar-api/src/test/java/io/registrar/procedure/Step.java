package io.registrar.procedure;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * One thing that a master or an operator does. Its numbers choose among whatever exists when it
 * runs, so any part of a sequence is a sequence too.
 *
 * @param who chooses the machine, or the file or message that the operator uses
 * @param where chooses the storage
 * @param at the storage call at which the fault strikes
 */
record Step(Action action, int who, int where, Fault fault, int at) {
  /** What is done, and how often in a hundred steps or so. */
  enum Action {
    LEAD(14),
    STAND_BY(10),
    WRITE(10),
    STOP(3),
    DIE(3),
    LOSE_DIRECTORY(2),
    SAVE(5),
    RESTORE_COPY(2),
    REPLACE(4),
    DUMP(4),
    ROLL_BACK(4),
    LOSE_STORAGE(2),
    ACCEPT_LOSS(6),
    MOVE_LIVE(7),
    MOVE_OFFLINE(3),
    FINISH(8),
    TAKE_BACK(8),
    LAND_DELAYED(5),
    REPEAT(4);

    private static final List<Action> WEIGHTED =
        Stream.of(values()).flatMap(one -> Stream.generate(() -> one).limit(one.weight)).toList();

    private final int weight;

    Action(int weight) {
      this.weight = weight;
    }
  }

  /** What goes wrong with the process that takes the step. */
  enum Fault {
    NONE,
    /** It is killed before a call. */
    KILLED,
    /** It is killed after a commit that took effect. */
    KILLED_AFTER_COMMIT,
    /** It is killed while a commit is on its way, which may land at any later time. */
    DELAYED_COMMIT,
    /** Before a call, another operator finishes or takes back the move. */
    OVERTAKEN
  }

  static List<Step> sequence(long seed, int length) {
    Random random = new Random(seed * 0x9E3779B97F4A7C15L);
    return Stream.generate(() -> draw(random)).limit(length).toList();
  }

  private static Step draw(Random random) {
    Action action = Action.WEIGHTED.get(random.nextInt(Action.WEIGHTED.size()));
    boolean ofMaster = action == Action.LEAD || action == Action.WRITE;
    Fault fault =
        random.nextInt(ofMaster ? 6 : 2) == 0 ? Fault.values()[1 + random.nextInt(4)] : Fault.NONE;
    boolean atCommit = fault == Fault.KILLED_AFTER_COMMIT || fault == Fault.DELAYED_COMMIT;
    return new Step(
        action, random.nextInt(60), random.nextInt(60), fault, random.nextInt(atCommit ? 3 : 8));
  }
}
