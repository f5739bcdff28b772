/**
 * Authentication support for masters and clients: generated secrets ({@link
 * io.registrar.login.DrawnSecret}), client credentials ({@link io.registrar.login.Login}), and keys
 * and certificates in PEM ({@link io.registrar.login.Pem}).
 *
 * <p>Internal, kept for compatibility: not meant for you, but what was released stays.
 */
@NullMarked
package io.registrar.login;

import org.jspecify.annotations.NullMarked;
