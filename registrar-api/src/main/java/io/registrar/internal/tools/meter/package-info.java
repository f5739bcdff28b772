/** The gauges of an elector, for Micrometer and the admin port. */
package io.registrar.internal.tools.meter;
