/** Fills another storage, for a move or an import. */
package io.registrar.internal.registrar.move;
