/**
 * Histories: what several clients did to a registry at random and the results they received,
 * checked in time linear in its length. The order of the commits is the store's own, so it need not
 * be searched for, only checked.
 *
 * <p>Internal: any release may change it.
 */
package io.registrar.tck.history;
