/** Being told of changes to the records: see {@link io.registrar.watch.Watch}. */
package io.registrar.watch;
