/** Small values and their texts: hashes, milliseconds, ids, and the numbers of the formats. */
package io.registrar.internal.base.value;
