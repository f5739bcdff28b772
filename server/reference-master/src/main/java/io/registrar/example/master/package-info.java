/**
 * A small real master on top of the registrar: agents register over HTTP, and their records survive
 * crashes. Start with {@link io.registrar.example.master.Main}; {@link
 * io.registrar.example.master.Master} implements the life cycle.
 *
 * <p>Internal: any release may change it.
 */
package io.registrar.example.master;
