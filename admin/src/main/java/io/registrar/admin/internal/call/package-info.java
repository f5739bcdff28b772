/** Carries the calls of named operations from a standby to the leader. */
package io.registrar.admin.internal.call;
