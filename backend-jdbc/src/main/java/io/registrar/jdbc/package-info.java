/**
 * {@code --registry=jdbc}: registries in an SQL database.
 *
 * <p>Start at {@link io.registrar.jdbc.JdbcStorageProvider}. {@code JdbcStorage} is one registry,
 * {@code Dialect} what differs by database, {@code JdbcSession} the commits and the resolution of
 * those in doubt, {@code Primary} every connection, and {@code ServerIdentityGuard} which servers
 * may be used.
 *
 * <p>Internal, except for {@link io.registrar.jdbc.JdbcStorageProvider} and {@link
 * io.registrar.jdbc.JdbcLogin}.
 */
package io.registrar.jdbc;
