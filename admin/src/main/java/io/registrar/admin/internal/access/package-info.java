/**
 * Access control. {@link io.registrar.admin.internal.access.Authenticator} identifies the caller; a
 * route names the {@link io.registrar.admin.internal.access.Permission} that it requires; and
 * {@link io.registrar.admin.internal.access.Authorizer} alone decides. Nothing here depends on the
 * HTTP server.
 */
package io.registrar.admin.internal.access;
