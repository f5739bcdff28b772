/** The election, by a lease in a table. Begin at {@code LeaseElection}. */
package io.registrar.jdbc.internal.election;
