package io.registrar.campaign.embedder;

import io.registrar.campaign.check.State;
import io.registrar.watch.Watch;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A listener that builds the state from the changes alone, and reports it after each update. */
final class Mirror implements Consumer<Watch.Update<Entry>> {
  private final Map<String, Entry> entries = new HashMap<>();
  private final long[] trailed = new long[Apply.TRAIL_SLOTS];
  private final Consumer<String> out;

  Mirror(Consumer<String> out) {
    this.out = out;
  }

  @Override
  public void accept(Watch.Update<Entry> update) {
    if (update.wentBack()) {
      out.accept("wrong a listener was told that the storage went back");
    }
    StringBuilder trail = new StringBuilder("placed");
    for (Watch.Change<Entry> change : update.changes()) {
      Optional<Entry> after = change.after();
      if (change.id().startsWith(Entry.TRAIL)) {
        after.ifPresent(it -> trail.append(" " + it.position() + " " + it.write()));
        int slot = Integer.parseInt(change.id().substring(Entry.TRAIL.length()));
        trailed[slot] = after.map(Entry::position).orElse(0L);
      } else if (!change.before().equals(Optional.ofNullable(entries.get(change.id())))) {
        out.accept("wrong a listener got another old value of " + change.id() + " than it had");
      } else {
        entries.compute(change.id(), (id, old) -> after.orElse(null));
      }
    }
    out.accept(trail.toString());
    State state = Entry.state(entries.values().stream());
    requireWholeTrail(state.position());
    out.accept("heard " + Embedder.text(state));
  }

  /** Later writes soon cover the cells of a commit that a state lacks, but not its trail. */
  private void requireWholeTrail(long head) {
    for (long position = head; position > Math.max(0, head - trailed.length); position--) {
      if (trailed[(int) (position % trailed.length)] != position) {
        out.accept("wrong a listener's state at " + head + " lacks the write at " + position);
        return;
      }
    }
  }
}
