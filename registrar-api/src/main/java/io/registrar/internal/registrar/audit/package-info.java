/** Appends to the history, and keeps it within its limits. */
package io.registrar.internal.registrar.audit;
