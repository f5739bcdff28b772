/** How the names of options are read. Any release may change it. */
package io.registrar.spi.internal;
