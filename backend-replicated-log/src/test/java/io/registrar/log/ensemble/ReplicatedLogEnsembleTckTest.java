package io.registrar.log.ensemble;

import io.registrar.fixture.junit.KitInParts;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.registry.RestartableMajority;
import io.registrar.log.registry.StallableEnsemble;
import io.registrar.tck.Faults;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.StorageTck;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The replicated log keeps the storage contract on ensembles of three, whose members run in
 * processes of their own unless this one has opened them.
 */
@Tag("slow")
@KitInParts
class ReplicatedLogEnsembleTckTest extends StorageTck {
  @TempDir private static Path root;
  @AutoClose private static MemberPool pool;

  private String rule;

  @RegisterExtension
  final BeforeEachCallback noteTheRule =
      context -> rule = context.getRequiredTestMethod().getName();

  @BeforeAll
  static void start() throws IOException {
    pool = MemberPool.open(root);
  }

  @Override
  protected StorageTarget target(Path directory) {
    return StorageTarget.of(BorrowedMemberProvider.class, directory)
        .with(BorrowedMemberProvider.POOL.name(), MemberAddress.write(pool.address()));
  }

  @Override
  protected Faults faults() {
    if (ThisRun.isLong() && rule.equals("rule_7_3_aStorageOutlivesARestartOfItsEngine")) {
      // The pool's members cannot take this detour, so no other rule is offered it. This rule takes
      // the address from its own engine.
      return Faults.none()
          .withConnection(pool.address(), RestartableMajority::detour)
          .withRestart(RestartableMajority::new);
    }
    return Faults.none().withReplicas(StallableEnsemble::new);
  }
}
