/** The admin port's view of the library's meters. */
package io.registrar.admin.internal.metric;
