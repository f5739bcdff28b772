/** Matches the names of options, however they are spelt. */
package io.registrar.internal.base.option;
