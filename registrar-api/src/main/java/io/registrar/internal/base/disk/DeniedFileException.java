package io.registrar.internal.base.disk;

import java.nio.file.FileSystemException;
import java.util.Objects;

/**
 * Windows has denied a change of a file, which is as it was. Unlike a lack of rights, that may
 * pass.
 */
public final class DeniedFileException extends FileSystemException {
  private static final long serialVersionUID = 1L;

  DeniedFileException(FileSystemException denial) {
    super(
        denial.getFile(),
        denial.getOtherFile(),
        Objects.requireNonNullElse(denial.getReason(), "access denied").strip()
            + " (another program, such as a virus scanner, probably has the file open: close it, or"
            + " exclude the directory from its scans; otherwise correct the file's rights)");
    addSuppressed(denial); // as a cause, it would be taken for a lack of rights
  }
}
