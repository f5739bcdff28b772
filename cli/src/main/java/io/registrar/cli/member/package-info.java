/**
 * Verbs that query and administer running masters, such as {@code registrar member} and {@code
 * registrar upgrade}.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.cli.member;

import org.jspecify.annotations.NullMarked;
