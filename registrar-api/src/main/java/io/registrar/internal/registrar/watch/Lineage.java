package io.registrar.internal.registrar.watch;

/** What a registry's header tells of the states before it. Immutable. */
public interface Lineage {
  /** That of a storage that was never written. */
  Lineage NONE =
      new Lineage() {
        @Override
        public String registry() {
          return "";
        }

        @Override
        public boolean undoes(String registry, long version) {
          return false;
        }
      };

  /** The registry's id. */
  String registry();

  /**
   * Whether the state of that registry at that version had commits that this one has given up, by a
   * restore or an accepted loss. Versions do not show it, because both skip ahead.
   */
  boolean undoes(String registry, long version);
}
