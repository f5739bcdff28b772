/**
 * {@code --registry=jdbc}: registries in PostgreSQL.
 *
 * <p>Start at {@link io.registrar.jdbc.JdbcStorageProvider}. {@code JdbcStorage} is one registry,
 * {@code HeadTable} the row that fences, {@code JdbcSession} the commits and what becomes of those
 * in doubt, {@code Primary} every connection, and {@code ServerIdentityGuard} which servers may be
 * behind it.
 *
 * <p>Internal, but for {@link io.registrar.jdbc.JdbcStorageProvider}.
 */
package io.registrar.jdbc;
