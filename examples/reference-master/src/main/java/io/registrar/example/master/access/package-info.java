/**
 * Access control. {@link io.registrar.example.master.access.Authenticator} identifies the caller; a
 * route names the {@link io.registrar.example.master.access.Permission} that it requires; and
 * {@link io.registrar.example.master.access.Authorizer} alone decides. Nothing here depends on the
 * HTTP server.
 *
 * <p>Internal: any release may change it.
 */
package io.registrar.example.master.access;
