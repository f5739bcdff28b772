/** The options of the admin port, which the reference master offers as flags. */
package io.registrar.admin.internal.config;
