/** The election, by ephemeral nodes. Begin at {@code LatchElection}. */
package io.registrar.zookeeper.internal.election;
