/**
 * Guice integration: {@link io.registrar.guice.RegistrarModule}. Guice is an optional dependency;
 * add it to use this package.
 */
package io.registrar.guice;
