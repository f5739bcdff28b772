/** Internal: generated secrets, a client's credentials, and keys and certificates in PEM. */
package io.registrar.internal.login;
