/** Internal: the persistent tree that holds records in memory. It may change in any release. */
package io.registrar.record.internal.tree;
