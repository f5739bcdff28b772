package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import java.util.ArrayList;
import java.util.List;

/** Rule 1.4 over time: an array that was shared stays as it is, whatever is called later. */
interface SharedArrayRules extends RuleGroup {
  @Rule(
      value = "1.4",
      expects = "an array from a snapshot or a feed of either kind is unchanged by later calls",
      lookAt = "buffers that nextShared() uses again; puts and deletes that recycle the old array")
  default void rule_1_4_sharedArraysOutliveLaterCalls() throws Exception {
    Storage own = underTest().openUnwrapped();
    SharingView view = new SharingView();
    Storage sharing =
        new SteadyStorage(
            (Storage) view.of(Storage.class, own), CommitTrail.of(underTest().target()));
    FeedReplay replay = new FeedReplay();
    List<MergedFollower> followers = new ArrayList<>();
    for (FeedKind kind : FeedKind.of(own)) {
      ChangeFeed feed = (ChangeFeed) view.of(ChangeFeed.class, kind.open(own, 0));
      followers.add(new MergedFollower(kind, feed, 0));
    }
    for (int round = 0; round < 8; round++) {
      // The ordinary commit must spare shared arrays too.
      StorageSession session = replay.settle(round % 2 == 0 ? sharing : underTest().steady(own));
      replay.commit(session, sameSizes(round));
      view.arraysMustBeUnchanged();
      RegistryUnderTest.read(sharing);
      view.arraysMustBeUnchanged();
      for (MergedFollower follower : followers) {
        follower.reaches(replay.version());
      }
      view.arraysMustBeUnchanged();
    }
    followers.forEach(MergedFollower::close);
    own.close();
    view.arraysMustBeUnchanged();
    if (!view.sawSharing()) {
      throw new NotApplicable("no interface of SharedArrays is implemented");
    }
    followers.forEach(follower -> follower.mustBeRight(replay, "a feed that shares its arrays"));
  }

  /**
   * New values that fit the arrays of the old ones; some records are deleted now and then. A read
   * may fill its buffer again only for a value of the same size, so the sizes rise, fall and
   * repeat.
   */
  private static Batch sameSizes(int round) {
    int[] sizes = {1, 16, 256, 4_096, 65_536, 65_536, 4_096, 4_096, 16, 16};
    Batch.Builder batch = Batch.of(Samples.HEADER);
    for (int n = 0; n < sizes.length; n++) {
      if (n == round % 5) {
        batch.delete(Samples.key("n" + n));
      } else {
        batch.put(Samples.key("n" + n), Samples.bytes(sizes[n], (long) sizes.length * round + n));
      }
    }
    return batch.build();
  }
}
