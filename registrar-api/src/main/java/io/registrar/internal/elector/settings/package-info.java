/** The elector's settings, and the options that set them. */
package io.registrar.internal.elector.settings;
