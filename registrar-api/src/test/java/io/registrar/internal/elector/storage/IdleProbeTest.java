package io.registrar.internal.elector.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.RegistrarOptions;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Capability;
import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.Storage;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What an idle leader asks of a storage that has members and no election. */
class IdleProbeTest {
  @Test
  void onlyAStorageOfThisProcessAloneIsRead() {
    assertThat(withMembers(Capability.DURABLE).canFailUnnoticed()).isTrue();
    assertThat(withMembers(Capability.DURABLE, Capability.SHARED).canFailUnnoticed()).isFalse();
  }

  @Test
  void aReadThatFindsTheHeapFullProvesNoFailure() {
    assertThat(withMembers(Capability.DURABLE).mustBeReopened()).isFalse();
  }

  private static OpenStorage withMembers(Capability... declared) {
    Object storage =
        Proxy.newProxyInstance(
            Storage.class.getClassLoader(),
            new Class<?>[] {Storage.class, MembershipAdmin.class},
            (self, method, arguments) -> {
              if (method.getName().equals("capabilities")) {
                return Set.of(declared);
              }
              if (List.of("mergedFeed", "headLookup", "membershipAdmin")
                  .contains(method.getName())) {
                return InvocationHandler.invokeDefault(self, method);
              }
              throw new OutOfMemoryError("Java heap space");
            });
    var options = RegistrarOptions.leading(new MasterInfo("m", "h", "", "1")).build();
    return new OpenStorage((Storage) storage, options, Optional.empty());
  }
}
