/** Checks of a whole registry, the search of the history, and the count of lost disks. */
package io.registrar.internal.tools.inspect;
