/**
 * Mends LevelDB's Java port (iq80 0.12), which loses acknowledged writes when a file operation
 * fails. Its newer fork is no way out, because the native library cannot read that fork's files.
 *
 * <p>Begin at {@link io.registrar.leveldb.internal.javaengine.JavaEngineLoader}. It loads a private
 * copy of the port, in which the classes of this package replace some that the port names. They are
 * public only because the port calls them. Left to itself, the port
 *
 * <ul>
 *   <li>answers an {@code IOException} by deleting files that are needed, or by skipping the rest
 *       of a log ({@code JavaEngineChannel});
 *   <li>retries a failed compaction at once and for ever, and appends to a torn manifest ({@code
 *       JavaEngineCompactions});
 *   <li>takes a failed listing for an empty directory, and names files in the digits of the default
 *       locale ({@code JavaEngineFileNames});
 *   <li>founds a new store over one whose {@code CURRENT} it cannot examine, and leaves files open
 *       after a failure ({@code JavaEngineFiles});
 *   <li>takes a table whose size it cannot read for an empty one, and keeps deleted tables open
 *       ({@code JavaEngineTables});
 *   <li>verifies no checksum of a table ({@code JavaEngineTable});
 *   <li>reuses the number of a log that the manifest does not know yet ({@code JavaEngineNumbers}).
 * </ul>
 *
 * <p>Internal.
 */
package io.registrar.leveldb.internal.javaengine;
