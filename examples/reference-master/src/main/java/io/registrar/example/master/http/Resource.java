package io.registrar.example.master.http;

/** A group of related HTTP routes. */
interface Resource {
  void install(Routes routes);
}
