package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.BrokenStoragesTest.KitOfTheBroken;
import io.registrar.tck.plain.ElectingPlainStorage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each test rejects its own mistake, and accepts a storage that lacks the optional method. */
class DiagnosisRulesTest {
  @ParameterizedTest
  @CsvSource({
    "LooksOnlyForADirectory, rule_11_deletedFilesAreNoticed, deletedFile() is empty",
    "MissesAFileThatComesLater, rule_11_aHealthyStorageReportsNoDeletedFile, of a new registry",
    "ExplainsWithoutWords, rule_11_anEndedLeadershipCanBeAskedWhy, is blank"
  })
  void onlyTheMistakeIsRejected(String broken, String test, String says) throws Exception {
    Class<?> storage = Class.forName(BrokenDiagnoses.class.getName() + "$" + broken);

    assertThat(BrokenStoragesTest.run(KitOfTheBroken.class, storage, test))
        .singleElement()
        .satisfies(failure -> assertThat(failure.getCause()).hasMessageContaining(says));
    assertThat(BrokenStoragesTest.run(KitOfTheBroken.class, ElectingPlainStorage.class, test))
        .isEmpty();
  }
}
