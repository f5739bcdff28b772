/** Durable directory entries, for storages that keep local files. */
package io.registrar.disk;
