package io.registrar.campaign.cluster;

import io.registrar.campaign.check.History;
import io.registrar.campaign.check.Lapse;
import io.registrar.campaign.check.Renewal;
import io.registrar.campaign.check.Tenure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Reads an embedder's lines about its leases, and puts their times on the history's scale. */
record LeaseReports(History history) {
  private static final int WORDS_OF_TENURE = 6;

  Lapse lapse(String[] words) {
    return new Lapse(tenure(words, 4), words[2], time(words[3]));
  }

  Renewal renewal(String run, String[] words) {
    List<Tenure> found = new ArrayList<>();
    for (int i = 6; i < words.length; i += WORDS_OF_TENURE) {
      found.add(tenure(words, i));
    }
    return new Renewal(
        run + "/" + words[2], time(words[3]), time(words[4]), Duration.parse(words[5]), found);
  }

  private Tenure tenure(String[] words, int from) {
    return new Tenure(
        words[from],
        Duration.ofSeconds(Long.parseLong(words[from + 1])),
        words[from + 2],
        time(words[from + 3]),
        time(words[from + 4]),
        history.at(Instant.parse(words[from + 5])));
  }

  private long time(String nanoTime) {
    return history.at(Long.parseLong(nanoTime));
  }
}
