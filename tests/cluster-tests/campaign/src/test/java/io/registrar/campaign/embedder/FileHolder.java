package io.registrar.campaign.embedder;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/**
 * Keeps the file that it is given open, as a virus scanner does, until {@code tests/windows/run}
 * kills it.
 */
public final class FileHolder {
  private FileHolder() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    // Unlike a channel, this stream lets nobody delete its file on Windows.
    try (InputStream held = new FileInputStream(arguments[0])) {
      System.out.println("holds");
      Thread.sleep(Duration.ofMinutes(10).toMillis());
    }
  }
}
