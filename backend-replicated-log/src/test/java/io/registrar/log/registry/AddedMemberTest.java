package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.node.Pace;
import io.registrar.log.paxos.MemberId;
import io.registrar.spi.UnavailableException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A wildcard address is never given out as a member's address. */
class AddedMemberTest {
  private static final Duration CALL = TestEnsemble.CALL;

  @TempDir private Path root;

  @Test
  void anAddressThatOthersCannotUseIsAskedForAndNotPassedOn() throws Exception {
    Pace pace = new Pace(Duration.ofSeconds(2), Duration.ofMillis(200));
    try (TestEnsemble ensemble = new TestEnsemble(root, pace)) {
      LogStorage one = ensemble.open(1, 1);
      EnsembleTest.put(EnsembleTest.lead(one), "a", "1");
      for (String everywhere : new String[] {"0.0.0.0:5051", "[::]:5051"}) {
        assertThatThrownBy(() -> one.addMember(2, everywhere, CALL))
            .isInstanceOf(IllegalArgumentException.class)
            .hasMessageContaining("the address at which the others reach member 2");
      }
      assertThatThrownBy(() -> one.addMember(2, "192.0.2.2:5051", CALL))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("a loopback address")
          .hasMessageContaining("start member 1 again with --log_listen");
      one.log().peers().addresses().put(new MemberId(1), MemberAddress.read("0.0.0.0:5051"));
      assertThat(one.addMember(2, "127.0.0.1:1", CALL))
          .endsWith("--log_members=1@HOST:5051,2@127.0.0.1:1");
    }
  }
}
