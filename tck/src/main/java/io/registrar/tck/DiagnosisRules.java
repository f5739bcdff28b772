package io.registrar.tck;

import static io.registrar.tck.RegistryUnderTest.commit;
import static io.registrar.tck.RegistryUnderTest.lead;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.registrar.spi.Candidate;
import io.registrar.spi.Capability;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.FileDamage;
import io.registrar.tck.history.TroubleReports;
import io.registrar.tck.network.HookFailed;
import io.registrar.testing.ForwardingStorage;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Rule 11: the optional methods by which a storage says what has gone wrong. */
interface DiagnosisRules extends RuleGroup {
  @Rule(
      value = "11",
      expects =
          "deletedFile() is empty while no file was deleted, and whyUnwritable() while a commit"
              + " would succeed, also after a refused one; neither throws after close()",
      lookAt =
          "Storage.deletedFile(): files that the engine creates late, renames or compacts;"
              + " Storage.whyUnwritable(): a failure that is remembered")
  default void rule_11_aHealthyStorageReportsNoDeletedFile() throws Exception {
    Storage storage = underTest().open();
    assertEquals(Optional.empty(), storage.deletedFile(), "deletedFile() of a new registry");
    StorageSession session = lead(storage);
    for (int i = 0; i < 3; i++) {
      commit(session, Samples.put("a", "value " + i));
      assertEquals(Optional.empty(), storage.deletedFile(), "deletedFile() after a commit");
      assertEquals(Optional.empty(), storage.whyUnwritable(), "whyUnwritable() after a commit");
    }
    lead(storage);
    ExpectedFailures.fencedCommit(session, "a commit of a fenced session");
    TroubleReports.mustClear(storage, "after the commit of a fenced session");
    storage.close();
    storage.deletedFile();
    storage.whyUnwritable();
  }

  @Rule(
      value = "11",
      expects = "deletedFile() names a file once all files under the open storage are deleted",
      lookAt = "Storage.deletedFile(): it must look at the files' names each time")
  default void rule_11_deletedFilesAreNoticed() throws Exception {
    Path directory = underTest().offeredFiles();
    Class<?> implementer;
    try (Storage bare = underTest().openUnwrapped()) {
      implementer = bare.getClass().getMethod("deletedFile").getDeclaringClass();
    }
    if (implementer == Storage.class) {
      throw lacksTheCheck();
    }
    Storage storage = underTest().open();
    commit(lead(storage), Samples.put("a", "in a file"));
    assertEquals(Optional.empty(), storage.deletedFile(), "deletedFile() before the deletion");
    deleteFilesBelow(directory);
    TroubleReports.askForWords(storage, "after the files were deleted");
    // A wrapper has the method even if the storage inside it has not.
    boolean wraps = implementer == ForwardingStorage.class || Proxy.isProxyClass(implementer);
    if (wraps && storage.deletedFile().isEmpty()) {
      throw lacksTheCheck();
    }
    assertTrue(
        storage.deletedFile().isPresent(),
        "the files in " + directory + " were deleted, but deletedFile() is empty");
    assertTrue(storage.deletedFile().isPresent(), "deletedFile() reports the deletion only once");
    underTest().found("files deleted under an open storage", "noticed");
  }

  @Rule(
      value = "11",
      expects = "whyLost() of an ended leadership is empty or has words, and does not throw",
      lookAt = "Leadership.whyLost(): a cause that was never noted")
  default void rule_11_anEndedLeadershipCanBeAskedWhy() throws Exception {
    underTest().requires(Capability.ELECTION, "there are no candidates");
    Storage storage = underTest().open();
    Candidate candidate = new Candidate("asked", "http://127.0.0.1:1");
    Leadership won = ElectedCandidate.of(storage.election(), candidate).leadership();
    for (Runnable end : List.<Runnable>of(won::resign, storage::close)) {
      end.run();
      TroubleReports.askWhyLost(won, "after a resignation");
    }
  }

  private NotApplicable lacksTheCheck() {
    underTest().found("files deleted under an open storage", "not noticed");
    return new NotApplicable(
        "the backend lacks Storage.deletedFile(), so a master whose files are deleted stays in"
            + " order, and may acknowledge writes that are gone at its next start");
  }

  private static void deleteFilesBelow(Path directory) throws IOException {
    List<Path> files = Files.exists(directory) ? FileDamage.filesBelow(directory) : List.of();
    if (files.isEmpty()) {
      throw new HookFailed(
          "withFiles", "names " + directory + ", which holds no file after a commit");
    }
    try {
      for (Path file : files) {
        Files.deleteIfExists(file);
      }
    } catch (FileSystemException e) {
      throw new NotApplicable("this system does not let an open file be deleted: " + e);
    }
  }
}
