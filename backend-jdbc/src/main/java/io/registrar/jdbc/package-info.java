/**
 * {@code --registry=jdbc}: registries in an SQL database.
 *
 * <p>Start at {@link io.registrar.jdbc.JdbcStorageProvider}. {@code JdbcStorage} is one registry.
 * Below {@code internal}, it uses {@code connection} to find the primary, {@code session} to commit
 * and read, and {@code election} to choose the leader. {@code Dialect} is what differs between
 * {@code postgres} and {@code mysql}.
 *
 * <p>Internal, except for {@link io.registrar.jdbc.JdbcStorageProvider} and {@link
 * io.registrar.jdbc.JdbcLogin}.
 */
package io.registrar.jdbc;
