/** Micrometer integration. Micrometer is an optional dependency; add it to use this package. */
package io.registrar.micrometer;
