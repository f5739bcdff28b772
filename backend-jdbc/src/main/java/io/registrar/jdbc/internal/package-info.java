/**
 * The port between the JDBC backend and a database: {@link io.registrar.jdbc.internal.Dialect}, and
 * the types that both sides use. Not promised.
 */
package io.registrar.jdbc.internal;
