/**
 * What a member's directory says before the log runs: its ensemble, and whether it may found a log
 * or recover one.
 */
@NullMarked
package io.registrar.log.internal.runtime.offline;

import org.jspecify.annotations.NullMarked;
