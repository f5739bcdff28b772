/** The routes, with one class per resource. */
package io.registrar.admin.internal.route;
