package io.registrar.campaign.ioerrors;

/**
 * Where a master touches its files. Numbers in names are written as N, and Linux keeps 15
 * characters of a thread's name. In a {@link Case}, the last three may be patterns of the shell.
 */
record Site(SetUp setUp, Phase phase, String call, String file, String thread) {
  static Site parse(String text) {
    String[] words = text.split(" ");
    return new Site(SetUp.valueOf(words[0]), Phase.valueOf(words[1]), words[2], words[3], words[4]);
  }

  @Override
  public String toString() {
    return setUp + " " + phase + " " + call + " " + file + " " + thread;
  }
}
