package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.net.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WrongArgumentsTest {
  private final Terminal terminal = new Terminal();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "status --pasword=hunter2 | unknown flag '--pasword'",
        "status --pasword hunter2 | unknown flag '--pasword'",
        "status -phunter2 | argument 2 is not expected",
        "status hunter2 | argument 2 is not expected",
        "stauts hunter2 | unknown verb 'stauts'",
        "member remove --pasword hunter2 | unknown flag '--pasword'",
        "list --registry=in_memory --work_dir --jdbc_user=hunter2 | found '--jdbc_user'",
        "list --registry=leveldb --work_dir --db_password=hunter2 | --work_dir needs a value",
        "snapshot restore a --registry=in_memory --save --key=hunter2 | --save needs a value",
        "status --master --key=a,hunter2^ | found '--key'",
        "status --credential -Dkey=hunter2 | --credential needs a value",
        "status --master=zk://u:hunter2@127.0.0.1 | got 'zk://127.0.0.1'",
        "status --master=u:hunter2@127.0.0.1 | got '...@127.0.0.1'",
        "status --master=http://u:hunter2,x@127.0.0.1 | --master must be a URL",
        "status --master=http://u:hunter2/^@127.0.0.1 | --master",
        "snapshot verify https://u:hunter2@127.0.0.1/a | a path is needed",
        "list --registry=zk://u:hunter2@127.0.0.1 | --registry: there is no",
        "list --registry=LEVELDB | did you mean leveldb?",
        "list --registry= | --registry: a storage's name is needed"
      })
  void aRefusalRepeatsNoSecret(String line, String words) {
    assertThat(terminal.fail(ExitStatus.USAGE, line.split(" ")))
        .contains(words)
        .doesNotContain("hunter2", "one jar");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--id -a", "--id --YWI=", "--id --YQ==", "--id=--a=b", "--id a=b"})
  void anIdMayLookLikeAFlag(String id) {
    String master = "http://127.0.0.1:" + FreePorts.next();
    String line = "history --kind=job --master=" + master + " " + id;
    assertThat(terminal.fail(ExitStatus.CANNOT_RUN, line.split(" "))).contains(master);
  }

  @Test
  void aMastersLoginIsDropped() {
    String address = "127.0.0.1:" + FreePorts.next();
    assertThat(
            terminal.fail(ExitStatus.CANNOT_RUN, "status", "--master=http://u:hunter2@" + address))
        .contains("http://" + address)
        .doesNotContain("hunter2");
  }
}
