/**
 * One term of leadership, and all the code that ends it. {@code CurrentTerm} takes the requests
 * from outside, and {@code Term} the events, such as a lost lease or a failed commit. {@code
 * Ending}, in {@code registrar.commit}, names each reason with its remedy, and {@code TermShutdown}
 * takes the steps. The other classes serve those four: the watch on the lease, the listeners'
 * threads, a move, and the limit of a shutdown.
 */
package io.registrar.internal.elector.term;
