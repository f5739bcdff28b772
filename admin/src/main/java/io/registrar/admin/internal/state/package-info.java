/** This master's role and storage, and the work that goes with leading. */
package io.registrar.admin.internal.state;
