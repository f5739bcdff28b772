package io.registrar.campaign.ioerrors;

import io.registrar.leader.AfterLostLead;
import java.util.List;
import java.util.stream.Stream;

/**
 * One fault, or a pair of them, in one life. Its text is what {@code -Dio.case} takes.
 *
 * @param skip how many calls at the site pass first
 */
record Case(AfterLostLead after, Errno error, Spread spread, int skip, Site site) {
  /** What fails after the first call. */
  enum Spread {
    /** Nothing. */
    ONCE,
    /** For a few seconds, every call on the disk that the error can hit. */
    LASTING,
    /** The next call of the same thread, which is then handling the first failure. */
    THEN_1,
    THEN_2,
    THEN_3,
    /** A later call of any thread, as of the one that closes the storage or opens it again. */
    ANYWHERE_2,
    ANYWHERE_8,
    ANYWHERE_32;

    boolean isPair() {
      return this != ONCE && this != LASTING;
    }
  }

  static Case parse(String text) {
    String[] words = text.strip().split(" +", 5);
    return new Case(
        AfterLostLead.valueOf(words[0]),
        Errno.valueOf(words[1]),
        Spread.valueOf(words[2]),
        Integer.parseInt(words[3]),
        Site.parse(words[4]));
  }

  /** Both spreads and both settings, at the site's first call and at one in the middle. */
  static List<Case> allAt(Site site, int calls) {
    Errno likely = Errno.likelyFor(site.call());
    List<Case> all =
        List.of(
            new Case(AfterLostLead.EXIT, Errno.EIO, Spread.ONCE, 0, site),
            new Case(AfterLostLead.STANDBY, likely, Spread.LASTING, calls / 2, site),
            new Case(AfterLostLead.STANDBY, Errno.EIO, Spread.ONCE, calls / 2, site),
            new Case(AfterLostLead.EXIT, likely, Spread.LASTING, 0, site));
    // Three members cost the most, and a log of one has nearly all their sites.
    return site.setUp().masters() > 1 ? all.subList(0, 2) : all;
  }

  /** One case for each second fault. */
  static List<Case> pairsAt(Site site, int calls) {
    return Stream.of(Spread.values())
        .filter(Spread::isPair)
        .map(
            it ->
                new Case(AfterLostLead.STANDBY, Errno.EIO, it, it.ordinal() % 2 * calls / 2, site))
        .toList();
  }

  @Override
  public String toString() {
    return after + " " + error + " " + spread + " " + skip + " " + site;
  }
}
