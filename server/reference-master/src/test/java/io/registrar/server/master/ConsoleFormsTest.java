package io.registrar.server.master;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The console's forms in Chromium. */
@Tag("slow")
class ConsoleFormsTest extends FormRules {
  @Override
  BrowserPage start(Path profile) throws Exception {
    return Browser.start(profile);
  }
}
