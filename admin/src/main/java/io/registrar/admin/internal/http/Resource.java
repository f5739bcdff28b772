package io.registrar.admin.internal.http;

/** A group of related HTTP routes. */
public interface Resource {
  void install(Routes routes);
}
