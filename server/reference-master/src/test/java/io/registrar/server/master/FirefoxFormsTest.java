package io.registrar.server.master;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The console's forms in Firefox. */
@Tag("release")
class FirefoxFormsTest extends FormRules {
  @Override
  BrowserPage start(Path profile) throws Exception {
    return Firefox.start(profile);
  }
}
