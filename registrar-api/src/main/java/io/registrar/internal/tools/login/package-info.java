/** A client's credentials and roles, generated secrets, and the masters' URLs. */
package io.registrar.internal.tools.login;
