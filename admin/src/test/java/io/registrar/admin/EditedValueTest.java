package io.registrar.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.memory.SharedMemory;
import io.registrar.record.Digest;
import io.registrar.record.RecordType;
import io.registrar.spi.StoredRecord;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code registrar put} of a value with a slip that its class would read all the same. */
class EditedValueTest {
  record Line(String name, int count) {}

  record Item(
      String id,
      @JsonAlias("cost") double price,
      boolean sold,
      Integer rank,
      Set<Line> lines,
      Map<String, Integer> stock,
      boolean listed) {
    Item {
      listed = listed && !sold;
    }
  }

  private static final RecordType<Item> ITEMS = RecordType.json("item", Item.class, Item::id);
  private static EmbeddedMaster master;

  @BeforeAll
  static void start(@TempDir Path work) throws Exception {
    var builder = EmbeddedMaster.on(new SharedMemory(), work).types(ITEMS);
    master = new EmbeddedMaster(builder, Map.of("allow_repairs", "true")).awaitLeads();
  }

  @AfterAll
  static void stop() {
    master.close();
  }

  private static String json(String fields) {
    return "{\"id\":\"a\"," + fields.replaceAll("[a-z]+(?=:)", "\"$0\"").replace('\'', '"') + "}";
  }

  private static HttpResponse<String> replace(String before, String after) throws Exception {
    StoredRecord stored = new StoredRecord(ITEMS.key("a"), json(before).getBytes(UTF_8));
    DraftOperation<Boolean> store =
        edit -> {
          edit.putStored(stored);
          return true;
        };
    master.elector.registrar().orElseThrow().applyAndWait(store).result();
    Digest digest = Digest.of(stored.key(), stored.value());
    return master.send("PUT", "/record?kind=item&id=a&replaces=" + digest, json(after));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          price:9.5                             | price:null                   | the field price,
          price:9.5                             | prize:8                      | not know the field prize
          price:0                               | prize:8                      | the field price,
          cost:9.5                              | rank:1                       | the field price,
          price:1,sold:true                     | rank:1                       | the fields price, sold,
          price:1,rank:'unreadable'             | rank:1                       | the field price,
          lines:[{name:'a',count:1}]            | lines:[{name:'a'}]           | the field lines.count,
          lines:[{name:'a'},{name:'b',count:1}] | lines:[{name:'b'},{name:'a'}] | the field lines.count,
          """)
  void aLostPrimitiveIsRefused(String before, String after, String words) throws Exception {
    HttpResponse<String> answer = replace(before, after);

    assertThat(answer.statusCode()).isEqualTo(400);
    assertThat(answer.body()).contains(words, "nothing was changed");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          price:9.5                             | price:0
          price:9.5                             | cost:8
          rank:1                                | rank:2
          sold:false,listed:true                | sold:true,listed:true
          price:1,rank:1                        | price:1,rank:null
          stock:{a:1,b:0}                       | stock:{b:0,c:0}
          price:1,later:1                       | price:2,later:2
          price:1,later:1                       | price:2
          lines:[{name:'a',count:1}]            | lines:[]
          lines:[{name:'a'},{name:'b',count:1}] | lines:[{name:'b',count:2},{name:'a'}]
          """)
  void anyOtherEditIsStoredWithoutAWord(String before, String after) throws Exception {
    HttpResponse<String> answer = replace(before, after);

    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    assertThat(answer.body()).doesNotContain("warning");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          rank:1 | rnak:2                    | the field rnak of item/a
          rank:1 | later:{a:1}               | the field later of item/a
          rank:1 | lines:[{name:'a',cuont:1}] | the field lines.cuont of item/a
          """)
  void aNewUnknownFieldIsStoredWithAWarning(String before, String after, String words)
      throws Exception {
    HttpResponse<String> answer = replace(before, after);

    assertThat(answer.statusCode()).isEqualTo(200);
    assertThat(answer.body()).contains("warning", words);
  }
}
