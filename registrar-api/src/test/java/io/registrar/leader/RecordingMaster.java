package io.registrar.leader;

import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** A master that remembers what its elector has told it. */
public class RecordingMaster implements LeaderListener {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  public final List<String> told = new CopyOnWriteArrayList<>();
  final List<LeaderEnd> ends = new CopyOnWriteArrayList<>();
  private volatile @Nullable Registrar registrar;

  @Override
  public void startLeading(Registrar recovered) throws Exception {
    told.add("start");
    registrar = recovered;
  }

  @Override
  public void stopLeading(LeaderEnd why) {
    registrar = null;
    ends.add(why);
    told.add("stop");
  }

  @Override
  public void standBy() {
    told.add("stand by");
  }

  /** Waits until this master leads, and returns its registrar. */
  public Registrar awaitLead() {
    return await().atMost(PATIENCE).until(() -> registrar, leads -> leads != null);
  }

  /**
   * Waits until this master has stopped leading this many times, and returns that stop's reason.
   */
  LeaderEnd awaitStop(int times) {
    await().atMost(PATIENCE).until(() -> ends.size() >= times);
    return ends.get(times - 1);
  }

  void awaitTold(String... expected) {
    await().atMost(PATIENCE).until(() -> told.equals(List.of(expected)));
  }
}
