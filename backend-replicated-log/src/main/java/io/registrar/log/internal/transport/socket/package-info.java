/** Single connections, plain or with TLS: their limits, their packets, and whom they trust. */
@NullMarked
package io.registrar.log.internal.transport.socket;

import org.jspecify.annotations.NullMarked;
