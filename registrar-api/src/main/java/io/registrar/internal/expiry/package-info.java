/** Removes the records whose time is up, among them the receipts of requests. */
package io.registrar.internal.expiry;
