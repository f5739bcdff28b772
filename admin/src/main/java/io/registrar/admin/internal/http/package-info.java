/** The HTTP server, and what routes are made of. */
package io.registrar.admin.internal.http;
