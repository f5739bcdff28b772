/**
 * The master's JSON API over HTTP, with one class per resource.
 *
 * <p>Internal: any release may change it.
 */
package io.registrar.server.master.http;
