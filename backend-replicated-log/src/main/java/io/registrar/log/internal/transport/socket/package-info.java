/** Single connections, plain or with TLS: their limits, their packets, and whom they trust. */
package io.registrar.log.internal.transport.socket;
