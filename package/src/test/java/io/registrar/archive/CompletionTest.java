package io.registrar.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompletionTest {
  private static final String BASH =
      "source \"$0\"; COMP_WORDS=(\"$@\") COMP_CWORD=$(($# - 1)); _registrar \"$1\";"
          + " printf '%s\\n' \"${COMPREPLY[@]}\"";

  /** The real compopt fails unless the shell itself is completing. */
  private static final String NEW = "compopt() { :; }; " + BASH;

  /** Its completion builtins work only at a terminal, so functions take their place. */
  private static final String ZSH =
      "compdef() { run=$1; }; compset() { PREFIX=${PREFIX#*=}; };"
          + " compadd() { [[ ${@[-1]} == $PREFIX* ]] && print -r -- ${@[-1]}; };"
          + " source $0; words=(\"$@\") CURRENT=$# PREFIX=${@[-1]}; $run";

  @TempDir private Path tools;

  @BeforeEach
  void program() throws IOException {
    ProcessResult.script(
        tools.resolve("registrar"),
        "printf '%s\\n' 'Usage: registrar' '  -h, --help   Shows this.' '  tck      Runs the kit.'"
            + " '  accept-loss  Lets.' '      --dry-run  Tries.'"
            + " '      --engine=auto|java  Which.' '--registry=leveldb:'");
  }

  @Test
  void bashOffersWhatTheHelpSays() throws Exception {
    assertThat(completed("bash", NEW, ""))
        .containsExactly("--dry-run", "--engine=", "--help", "--registry=", "accept-loss", "tck");
    assertThat(completed("bash", NEW, "t")).containsExactly("tck");
    assertThat(completed("bash", NEW, "tck", "--engine", "=", "j")).containsExactly("java");
    assertThat(completed("bash", NEW, "tck", "--registry", "=")).containsExactly("leveldb");
  }

  @Test
  void bash3OffersWhatTheHelpSays() throws Exception {
    String old = "enable -n mapfile readarray compopt; " + BASH;
    assertThat(completed("bash", old, "t")).containsExactly("tck ");
    assertThat(completed("bash", old, "tck", "--e")).containsExactly("--engine=");
    assertThat(completed("bash", old, "tck", "--engine=j")).containsExactly("java ");
  }

  @Test
  void zshOffersWhatTheHelpSays() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/bin/zsh")), "zsh is not there");
    assertThat(completed("zsh", ZSH, "t")).containsExactly("tck");
    assertThat(completed("zsh", ZSH, "tck", "--engine=j")).containsExactly("java");
  }

  private List<String> completed(String shell, String script, String... words) throws Exception {
    String file = Path.of("src/files/share/completion/registrar.bash").toAbsolutePath().toString();
    List<String> command = new ArrayList<>(List.of(shell, "-c", script, file, "registrar"));
    command.addAll(List.of(words));
    ProcessResult ran =
        ProcessResult.of(Map.of("PATH", tools + ":/usr/bin:/bin"), command.toArray(String[]::new));
    assertThat(ran.err()).isEmpty();
    return ran.lines();
  }
}
