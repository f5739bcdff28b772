/**
 * A small real master on top of the registrar: agents register over HTTP, and their records survive
 * crashes. Start with {@link io.registrar.server.master.Main}; {@link
 * io.registrar.server.master.Master} implements the life cycle.
 *
 * <p>Internal: any release may change it.
 */
package io.registrar.server.master;
