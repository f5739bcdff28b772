/** Warns of members that cannot reach each other, and of a lost majority. */
package io.registrar.log.internal.runtime.monitor;
