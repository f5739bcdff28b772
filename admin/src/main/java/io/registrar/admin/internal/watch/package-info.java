/** The stream of {@code /watch}. */
package io.registrar.admin.internal.watch;
