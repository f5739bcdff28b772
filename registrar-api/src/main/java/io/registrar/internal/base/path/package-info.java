/** Finds paths that were probably not meant, such as those that a locale has garbled. */
package io.registrar.internal.base.path;
