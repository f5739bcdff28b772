package io.registrar.guice;

import com.google.inject.AbstractModule;
import com.google.inject.Binder;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import com.google.inject.multibindings.Multibinder;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderListener;
import io.registrar.leader.RegistrarFlags;
import io.registrar.record.RecordType;
import java.util.Set;
import java.util.function.Consumer;

/**
 * [For embedders] Binds the {@link RegistrarFlags}, and the {@link LeaderElector} that they
 * describe, which starts at its first injection. Any module may add {@link
 * RegistrarModule#recordTypes} and {@link #listeners}.
 *
 * <p>Guice closes nothing: end {@code main} with {@link LeaderElector#awaitExit}.
 *
 * @since 2.0.0
 */
public final class ElectorModule extends AbstractModule {
  private final RegistrarFlags flags;
  private final Consumer<ElectorBuilder> settings;

  /**
   * @param settings the program's own; a flag that was given wins over them
   */
  public ElectorModule(RegistrarFlags flags, Consumer<ElectorBuilder> settings) {
    this.flags = flags;
    this.settings = settings;
  }

  /**
   * Lets any module add listeners. They are made before the elector, so one that needs it injects a
   * {@code Provider<LeaderElector>}.
   */
  public static Multibinder<LeaderListener> listeners(Binder binder) {
    return Multibinder.newSetBinder(binder, LeaderListener.class);
  }

  @Override
  protected void configure() {
    bind(RegistrarFlags.class).toInstance(flags);
    RegistrarModule.recordTypes(binder());
    listeners(binder());
  }

  @Provides
  @Singleton
  LeaderElector start(Set<RecordType<?>> types, Set<LeaderListener> listeners) {
    ElectorBuilder builder = flags.elector().types(types.toArray(RecordType<?>[]::new));
    listeners.forEach(builder::listener);
    settings.accept(builder);
    return builder.start();
  }
}
