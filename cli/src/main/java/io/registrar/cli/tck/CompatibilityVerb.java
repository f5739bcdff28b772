package io.registrar.cli.tck;

import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.internal.base.disk.NamedFiles;
import io.registrar.internal.base.message.Causes;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageProvider;
import io.registrar.tck.report.TckReport;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * [Internal] {@code registrar compatibility}: the kit's reports of several storages, side by side.
 */
@Command(
    name = "compatibility",
    sortOptions = false,
    description = "Combines the test kit's reports on several storages into one Markdown page.")
public final class CompatibilityVerb implements Callable<Integer> {
  @Parameters(
      arity = "1..*",
      paramLabel = "REPORT",
      description = "Directories that contain a report.json; one column each, in this order.")
  private List<Path> reports = new ArrayList<>();

  @Option(
      names = "--output",
      required = true,
      paramLabel = "FILE",
      description = "The file to write; replaced if it exists. - is standard output.")
  private @Nullable Path output;

  @Override
  public Integer call() throws CannotRunException {
    List<TckReport> read = new ArrayList<>();
    for (Path directory : reports) {
      try {
        read.add(TckReport.read(directory.resolve("report.json")));
      } catch (IOException e) {
        throw new CannotRunException(
            "no report can be read in "
                + directory
                + " ("
                + Causes.message(e)
                + "); run the kit first",
            e);
      }
    }
    List<String> known =
        StorageCatalog.discover().providers().stream().map(StorageProvider::name).toList();
    Path page = Objects.requireNonNull(output);
    byte[] text = CompatibilityPage.of(read, known).getBytes(StandardCharsets.UTF_8);
    try (OutputStream out =
        NamedFiles.isStream(page) ? NamedFiles.append(page) : Files.newOutputStream(page)) {
      out.write(text);
    } catch (IOException e) {
      throw new CannotRunException("--output=" + page + " cannot be written (" + e + ")", e);
    }
    return ExitStatus.OK.status();
  }
}
