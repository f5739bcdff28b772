/**
 * The options, the search for the primary, and the connections to it. Begin at {@code Database}.
 */
package io.registrar.jdbc.internal.connection;
