/** Keys and certificates for TLS, and this machine's addresses. */
package io.registrar.internal.base.net;
