package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Storage;
import java.util.List;

/**
 * [Internal] A process that writes every key of the corpus, reads them back, and prints {@code ok}.
 *
 * @hidden
 */
public final class KeysProcess {
  private KeysProcess() {}

  /**
   * Writes into a fresh registry.
   *
   * @param arguments a target, as {@link StorageTarget} writes it
   */
  public static void main(String[] arguments) throws Exception {
    try (Storage storage = StorageTarget.fromArguments(List.of(arguments)).openSteadily()) {
      long version = RegistryUnderTest.commit(RegistryUnderTest.lead(storage), batch());
      RegistryUnderTest.read(storage)
          .mustBe(RegistryContents.EMPTY.after(batch(), version), "under another default charset");
    }
    System.out.println("ok");
  }

  static Batch batch() {
    Batch.Builder all = Batch.of(Samples.HEADER);
    KeyCorpus.ids().forEach(id -> all.put(Samples.key(id), Samples.text(id)));
    return all.build();
  }
}
