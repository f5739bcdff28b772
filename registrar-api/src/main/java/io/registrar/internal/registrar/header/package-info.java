/** The registry's header: its identity, its digest, its takeovers and the losses accepted in it. */
package io.registrar.internal.registrar.header;
