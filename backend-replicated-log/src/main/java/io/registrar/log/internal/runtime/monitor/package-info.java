/** Warns of members that cannot reach each other, and of a lost majority. */
@NullMarked
package io.registrar.log.internal.runtime.monitor;

import org.jspecify.annotations.NullMarked;
