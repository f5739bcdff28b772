/** The names and contents of a registry's nodes. Begin at {@code Layout}. */
package io.registrar.zookeeper.internal.node;
