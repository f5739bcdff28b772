/** Internal: file handling that Registrar's own modules share. It may change in any release. */
package io.registrar.disk.internal;
