/** The gauges of an elector, shared with the admin port. Any release may change it. */
package io.registrar.micrometer.internal;
