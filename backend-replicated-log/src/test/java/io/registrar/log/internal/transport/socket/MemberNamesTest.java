package io.registrar.log.internal.transport.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.https.HttpsStub;
import io.registrar.internal.base.net.PemReader;
import io.registrar.log.paxos.MemberId;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberNamesTest {
  @Test
  void onlyAnExactDnsNameNamesAMember(@TempDir Path directory) throws Exception {
    String names = "email:member-2,DNS:Member-3,DNS:member-*,DNS:*,DNS:member-65536";
    try (HttpsStub holder = new HttpsStub(directory, names, "")) {
      assertThat(MemberNames.of(new PemReader(holder.authority()).certificates().get(0)))
          .containsExactly(new MemberId(3));
    }
  }
}
