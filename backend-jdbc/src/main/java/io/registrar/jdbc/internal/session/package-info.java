/**
 * Fences, commits and reads, and follows the journal for standbys. Begin at {@code JdbcSession}.
 */
package io.registrar.jdbc.internal.session;
