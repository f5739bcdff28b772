package io.registrar.docs;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds what an interactive zsh reads differently from bash in the commands of a Markdown page. */
final class ShellHazards {
  private static final Pattern BLOCK =
      Pattern.compile("(?ms)^ *```(?:sh|bash|zsh|shell|console)\\b[^\\n]*\\n(.*?)^ *```");
  private static final Pattern HERE_DOCUMENT =
      Pattern.compile("(?ms)(?<=<<)-? ?['\"]?(\\w+)['\"]?$.*?^\\s*\\1$");
  private static final Pattern QUOTED =
      Pattern.compile("(?s)\\\\.|'[^']*'|\"(?:\\\\.|[^\"\\\\])*+\"");
  private static final Pattern BRACES = Pattern.compile("\\$\\{[^}]*}|\\$\\(\\(.*?\\)\\)|\\$[?*#]");
  private static final Pattern SEVERAL_WORDS = Pattern.compile("(\\w+)=([\"'])[^\"' \\n]* .*\\2");
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w+)");
  private static final String SPECIAL =
      "(?:path|cdpath|fpath|manpath|status|pipestatus|argv|options|commands|functions|aliases"
          + "|history|prompt|signals|watch|USERNAME|GID|EGID)";

  private record Rule(Pattern pattern, String advice) {
    Rule(String pattern, String advice) {
      this(Pattern.compile(pattern, Pattern.MULTILINE), advice);
    }
  }

  private static final List<Rule> OUTSIDE_QUOTES =
      List.of(
          new Rule("(?<![^\\s;&|(])#", "zsh takes a comment as arguments; say it in the prose"),
          new Rule(
              "\\?|\\[(?![\\s\\[])|(?:[=:]|-cp )\\S*\\*",
              "zsh refuses a pattern that matches no file; quote it"),
          new Rule("(?<=\\s)=[^\\s=~]| == ", "zsh looks up =word as a command; quote it"),
          new Rule(
              "(?<![^\\s;])" + SPECIAL + "=|\\b(?:for|read(?: -r)?) " + SPECIAL + "\\b",
              "this variable is special in zsh; rename it"),
          new Rule("\\bread(?: -\\w+)* -\\w*[pan]", "read has other options in zsh"),
          new Rule("(?<![0-9])> ?[^\\s&|;]+ +\\|(?!\\|)", "zsh writes to the file and the pipe"));

  private static final List<Rule> OUTSIDE_SINGLE_QUOTES =
      List.of(
          new Rule("(?<!\\$)![^\\s=(]", "! recalls history; put it in single quotes"),
          new Rule("\\$\\w+(?::[aAcefFghlPqQrsStuwW&]|\\[)", "zsh reads on; write ${name}"),
          new Rule("\\$\\{\\w+(?:\\[\\d|,|\\^)", "zsh has other indexes and no ,, or ^^"));

  private static final List<Rule> IN_BLOCKS =
      List.of(new Rule("\\becho [^|;&\\n]*\\\\[a-z0\\\\]", "zsh's echo reads escapes; use printf"));

  private static final List<Rule> IN_PROSE_TOO =
      List.of(new Rule("\\$\\(jobs\\b", "zsh lists no process ids there; keep $! in a file"));

  private final String page;
  private final List<String> found = new ArrayList<>();
  private final Set<String> severalWords = new HashSet<>(Set.of("EDITOR", "VISUAL", "PAGER"));

  private ShellHazards(String page) {
    this.page = page;
  }

  /** Each finding is the number of its line, a colon and advice. */
  static List<String> in(String page) {
    ShellHazards hazards = new ShellHazards(page);
    hazards.apply(IN_PROSE_TOO, page, 0);
    BLOCK.matcher(page).results().forEach(block -> hazards.check(block.group(1), block.start(1)));
    return hazards.found;
  }

  private void check(String block, int offset) {
    String commands = HERE_DOCUMENT.matcher(block).replaceAll(ShellHazards::blank);
    String bare = QUOTED.matcher(commands).replaceAll(ShellHazards::blank);
    String expanded = QUOTED.matcher(commands).replaceAll(ShellHazards::blankUnlessDoubleQuoted);
    apply(IN_BLOCKS, commands, offset);
    apply(OUTSIDE_SINGLE_QUOTES, expanded, offset);
    apply(OUTSIDE_QUOTES, BRACES.matcher(bare).replaceAll(ShellHazards::blank), offset);

    SEVERAL_WORDS.matcher(commands).results().forEach(set -> severalWords.add(set.group(1)));
    for (MatchResult use : VARIABLE.matcher(bare).results().toList()) {
      if (severalWords.contains(use.group(1))) {
        report(offset + use.start(), "zsh does not split a variable into words; use a function");
      }
    }
  }

  private void apply(List<Rule> rules, String text, int offset) {
    for (Rule rule : rules) {
      for (MatchResult match : rule.pattern().matcher(text).results().toList()) {
        report(offset + match.start(), rule.advice());
      }
    }
  }

  private void report(int position, String advice) {
    long line = page.chars().limit(position).filter(c -> c == '\n').count() + 1;
    found.add(line + ": " + advice);
  }

  /** Keeps the length, so that a position still names its line. */
  private static String blank(MatchResult match) {
    return "%".repeat(match.group().length());
  }

  private static String blankUnlessDoubleQuoted(MatchResult match) {
    return match.group().startsWith("\"") ? Matcher.quoteReplacement(match.group()) : blank(match);
  }
}
