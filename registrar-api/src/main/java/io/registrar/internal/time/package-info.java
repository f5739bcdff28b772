/** Tells what is old by two clocks, of which one may be wrong. */
package io.registrar.internal.time;
