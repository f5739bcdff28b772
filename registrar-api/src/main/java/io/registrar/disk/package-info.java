/**
 * Local file support for storages and masters: lock files ({@link io.registrar.disk.OwnerFile}),
 * durable directory entries ({@link io.registrar.disk.DurableNames}), and atomic file writes
 * ({@link io.registrar.disk.PendingFile}).
 */
package io.registrar.disk;
