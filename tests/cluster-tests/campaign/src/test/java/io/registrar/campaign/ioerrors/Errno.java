package io.registrar.campaign.ioerrors;

import java.util.regex.Pattern;

/** The errors that a call is failed with. */
enum Errno {
  EIO(5, "input/output error"),
  EACCES(13, "permission|denied"),
  EMFILE(24, "too many open files"),
  ENOSPC(28, "no space");

  private final int number;
  private final Pattern words;

  Errno(int number, String words) {
    this.number = number;
    this.words = Pattern.compile(words, Pattern.CASE_INSENSITIVE);
  }

  /** The error that is most likely to fail this call for a while. */
  static Errno likelyFor(String call) {
    return switch (call) {
      case "create", "write", "fsync", "mkdir", "truncate" -> ENOSPC;
      case "open" -> EMFILE;
      case "access", "stat", "statx", "rename", "unlink" -> EACCES;
      default -> EIO;
    };
  }

  int number() {
    return number;
  }

  boolean isNamedIn(String message) {
    return words.matcher(message).find();
  }
}
