package io.registrar.log.internal.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A running member sets its log aside while its master checks for deleted files. */
class SetAsideTest {
  @TempDir Path home;

  @Test
  void segmentsThatTheStoreMovesAsideAreNotReportedAsDeleted() throws IOException {
    Observed directory = new Observed(LockedReplicaDirectory.open(home));
    List<Optional<Path>> found = new ArrayList<>();
    try (SegmentedStore store =
        SegmentedStore.open(directory, SampleRecords.ID, SegmentSizes.DEFAULT)) {
      store.append(SampleRecords.founded(), List::of);
      directory.afterMove = () -> found.add(store.deletedFile());
      store.setAside();
    }
    assertThat(found).containsExactly(Optional.empty());
  }

  private static final class Observed implements ReplicaDirectory {
    private final ReplicaDirectory real;
    Runnable afterMove = () -> {};

    Observed(ReplicaDirectory real) {
      this.real = real;
    }

    @Override
    public void setAside() throws IOException {
      real.setAside();
      afterMove.run();
    }

    @Override
    public Directory current() {
      return real.current();
    }

    @Override
    public Optional<Directory> lastSetAside() throws IOException {
      return real.lastSetAside();
    }

    @Override
    public Path path() {
      return real.path();
    }

    @Override
    public void close() throws IOException {
      real.close();
    }
  }
}
