package io.registrar.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

/** The blocks of commands under one heading of the manual. */
record ManualSection(List<String> scripts) {
  private static final Pattern SCRIPT = Pattern.compile("(?ms)^( *)```sh[^\\n]*\\n(.*?)^ *```");

  static ManualSection of(String page, String heading) throws IOException {
    String text = Files.readString(Checkout.file("docs/" + page));
    String section = text.split("(?m)^## " + heading + "\n", 2)[1].split("(?m)^## ", 2)[0];
    return new ManualSection(
        SCRIPT
            .matcher(section)
            .results()
            .map(found -> found.group(2).replaceAll("(?m)^" + found.group(1), ""))
            .toList());
  }

  List<String> all(String words) {
    return scripts.stream().filter(it -> it.contains(words)).toList();
  }

  String first(String words) {
    assertThat(all(words)).as("the commands with '%s'", words).isNotEmpty();
    return all(words).get(0);
  }
}
