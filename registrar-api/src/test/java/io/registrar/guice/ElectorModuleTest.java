package io.registrar.guice;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.inject.Guice;
import com.google.inject.Inject;
import com.google.inject.Injector;
import com.google.inject.Provider;
import io.registrar.Registrar;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderListener;
import io.registrar.leader.RegistrarFlags;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ElectorModuleTest {
  record Job(String id) {
    static final RecordType<Job> TYPE = RecordType.json("job", Job.class, Job::id);
  }

  static final class Dispatcher implements LeaderListener {
    final CompletableFuture<LeaderElector> leads = new CompletableFuture<>();
    @Inject Provider<LeaderElector> elector;

    @Override
    public void startLeading(Registrar registrar) {
      leads.complete(elector.get());
    }
  }

  @Test
  void otherModulesAddTypesAndListeners() throws Exception {
    RegistrarFlags flags = RegistrarFlags.parse(new String[] {"--registry=in_memory"});
    Dispatcher dispatcher = new Dispatcher();
    Injector injector =
        Guice.createInjector(
            new ElectorModule(flags, builder -> builder.version("7")),
            binder -> {
              RegistrarModule.recordTypes(binder).addBinding().toInstance(Job.TYPE);
              ElectorModule.listeners(binder).addBinding().toInstance(dispatcher);
            });

    try (LeaderElector elector = injector.getInstance(LeaderElector.class)) {
      assertThat(dispatcher.leads.get(1, TimeUnit.MINUTES)).isSameAs(elector);
      assertThat(ElectorView.of(elector).placement().options().types()).contains(Job.TYPE);
      assertThat(elector.registrar().orElseThrow().master().version()).isEqualTo("7");
    }
  }

  @Test
  void migrationsOfTheSettingsAddUp() throws Exception {
    Migration first = Migration.of(1, "first");
    Migration second = Migration.of(2, "second");
    ElectorModule module =
        new ElectorModule(
            RegistrarFlags.parse(new String[] {"--registry=in_memory"}),
            builder -> builder.migrations(second).migrations(first).migrations(second));

    try (LeaderElector elector = Guice.createInjector(module).getInstance(LeaderElector.class)) {
      assertThat(ElectorView.of(elector).placement().options().migrations())
          .containsExactly(first, second);
    }
  }
}
