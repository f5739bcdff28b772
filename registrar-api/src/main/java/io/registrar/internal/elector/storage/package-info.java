/**
 * The storage that an elector has open, and this master's place in its election. Nothing here knows
 * of terms or campaigns.
 */
package io.registrar.internal.elector.storage;
