/** Answers callers and observers, so that none of them can stall a commit. */
package io.registrar.internal.registrar.outcome;
