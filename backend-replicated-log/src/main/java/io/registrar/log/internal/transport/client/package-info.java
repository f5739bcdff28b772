/** A client's requests to a member, and their answers. */
@NullMarked
package io.registrar.log.internal.transport.client;

import org.jspecify.annotations.NullMarked;
