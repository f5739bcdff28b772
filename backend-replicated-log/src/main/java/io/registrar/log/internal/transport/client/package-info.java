/** A client's requests to a member, and their answers. */
package io.registrar.log.internal.transport.client;
