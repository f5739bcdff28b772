package io.registrar.campaign.embedder;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.campaign.check.State;
import io.registrar.campaign.check.Write;
import java.util.List;

/** The operation. Its result, or the reason of its refusal, is the numbers of its answer. */
record Apply(Write write) implements Operation<String> {
  /** More than the writes that can be without an answer, so that a listener shows each of them. */
  static final int TRAIL_SLOTS = 4096;

  @Override
  public String perform(RegistryEdit edit) throws Refusal {
    Entry head = edit.get(Entry.TYPE, Entry.HEAD).orElse(new Entry(Entry.HEAD, 0, 0, 0, ""));
    String cell = Entry.CELL + write.cell();
    long found = edit.get(Entry.TYPE, cell).map(Entry::write).orElse(0L);
    if (write.expected() != Write.ANY && write.expected() != found) {
      throw new Refusal(Refusal.Cause.CONFLICT, head.position() + " " + head.chain() + " " + found);
    }
    long position = head.position() + 1;
    long chain = State.chained(head.chain(), write.number());
    for (String id : List.of(Entry.HEAD, Entry.TRAIL + position % TRAIL_SLOTS)) {
      edit.put(Entry.TYPE, new Entry(id, write.number(), position, chain, ""));
    }
    if (write.bytes() != Write.REMOVE) {
      edit.put(Entry.TYPE, new Entry(cell, write.number(), 0, 0, "x".repeat(write.bytes())));
    } else if (found != 0) {
      edit.remove(Entry.TYPE, cell);
    }
    return position + " " + found;
  }
}
