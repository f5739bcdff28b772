package io.registrar.admin.internal.config;

import io.registrar.internal.base.option.OptionTexts;
import io.registrar.internal.base.path.GarbledPaths;
import io.registrar.internal.base.path.OddPaths;
import io.registrar.snapshot.BackupOptions;
import io.registrar.spi.StorageOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The flags for backups and the audit history.
 *
 * @param backups the backup schedule, if any
 * @param auditFile the file that the history is appended to, if any
 */
public record RetentionFlags(Optional<BackupOptions> backups, Optional<Path> auditFile) {
  static final StorageOption<Path> BACKUP_DIR =
      StorageOption.path(
          "backup_dir", "Directory for the leader's scheduled backups; none are made if unset.");
  static final StorageOption<Duration> BACKUP_INTERVAL =
      StorageOption.duration("backup_interval", "Time between backups.").orElse("1hrs");
  static final StorageOption<Integer> BACKUP_KEEP =
      StorageOption.integer("backup_keep", "Number of backups kept.", 1, 1_000_000).orElse("24");
  static final StorageOption<Path> AUDIT_FILE =
      StorageOption.path(
          "audit_file",
          "File to which the leader appends history entries, one JSON object per line.");

  public static final List<StorageOption<?>> OPTIONS =
      List.of(BACKUP_DIR, BACKUP_INTERVAL, BACKUP_KEEP, AUDIT_FILE);

  public static RetentionFlags read(OptionTexts texts) {
    texts
        .find(BACKUP_DIR)
        .ifPresent(it -> OddPaths.check(it, texts.spelling().of(BACKUP_DIR.name())));
    Optional<BackupOptions> backups =
        texts
            .find(BACKUP_DIR)
            .map(
                directory ->
                    new BackupOptions(
                        directory.toAbsolutePath(),
                        texts.get(BACKUP_INTERVAL),
                        texts.get(BACKUP_KEEP)));
    Optional<Path> auditFile = texts.find(AUDIT_FILE);
    auditFile.ifPresent(GarbledPaths::check);
    return new RetentionFlags(backups, auditFile);
  }
}
