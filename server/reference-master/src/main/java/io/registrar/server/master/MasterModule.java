package io.registrar.server.master;

import com.google.inject.AbstractModule;
import io.registrar.admin.internal.route.Extension;
import io.registrar.server.master.flag.MasterFlags;
import io.registrar.server.master.http.HttpModule;

/** The master's Guice bindings. Everything else is bound through its constructor. */
final class MasterModule extends AbstractModule {
  private final MasterFlags flags;

  MasterModule(MasterFlags flags) {
    this.flags = flags;
  }

  @Override
  protected void configure() {
    binder().requireAtInjectOnConstructors();
    install(new HttpModule(flags.admin()));
    bind(MasterFlags.class).toInstance(flags);
    bind(Extension.class).to(MasterExtension.class);
  }
}
