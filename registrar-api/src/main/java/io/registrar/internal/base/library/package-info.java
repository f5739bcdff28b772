/** The versions of Registrar and of other libraries, and which classes are a library's. */
package io.registrar.internal.base.library;
