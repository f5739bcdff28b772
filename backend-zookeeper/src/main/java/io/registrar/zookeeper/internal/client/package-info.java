/**
 * The connection to the ensemble: its settings, the checks of its servers, and what failures mean.
 * Begin at {@code EnsembleClient}.
 */
package io.registrar.zookeeper.internal.client;
