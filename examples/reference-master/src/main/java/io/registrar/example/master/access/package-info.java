/**
 * Who may do what. {@link io.registrar.example.master.access.Authenticator} finds out who asks, by
 * what a request shows; a route names the {@link io.registrar.example.master.access.Permission}
 * that it takes; and {@link io.registrar.example.master.access.Authorizer} alone decides. Nothing
 * here knows HTTP's server.
 *
 * <p>Internal: any release may change it.
 */
package io.registrar.example.master.access;
