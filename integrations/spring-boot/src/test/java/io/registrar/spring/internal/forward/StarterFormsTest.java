package io.registrar.spring.internal.forward;

import static java.net.URLEncoder.encode;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.ThisRun;
import jakarta.servlet.http.Part;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.util.unit.DataSize;

/** The forms that a standby parses for its filters, generated and then damaged. */
class StarterFormsTest {
  private static final String TYPE = "multipart/form-data; charset=UTF-8; boundary=\"b:1\"";
  private static final List<String> PIECES =
      List.of("a", "é", "😀", " ", "+", "&", "=", "%", "\r\n", "\r\n\r\n", "--", "\r\n--b:", ";");

  private final Random random = new Random(ThisRun.seed(1));

  private Map<String, List<String>> fields() {
    MultiValueMap<String, String> fields = new LinkedMultiValueMap<>();
    for (int count = random.nextInt(6); count > 0; count--) {
      String value =
          random.ints(random.nextInt(6), 0, PIECES.size()).mapToObj(PIECES::get).collect(joining());
      fields.add(List.of("a", "_csrf", "é ;x").get(random.nextInt(3)), value);
    }
    return fields;
  }

  private static byte[] encoded(Map<String, List<String>> fields) {
    StringJoiner body = new StringJoiner("&");
    fields.forEach(
        (name, values) ->
            values.forEach(
                value ->
                    body.add(
                        encode(name, UTF_8)
                            + (value.isEmpty() ? "" : "=")
                            + encode(value, UTF_8))));
    return body.toString().getBytes(UTF_8);
  }

  private byte[] multipart(Map<String, List<String>> fields) {
    String head = "--b:1\r\ncontent-disposition: form-data; name=\"%s\"%s\r\n\r\n%s\r\n";
    StringBuilder body = new StringBuilder(random.nextBoolean() ? "" : "a preamble\r\n");
    body.append(head.formatted("file", "; filename=\"é.txt\"\r\nContent-Type: text/plain", "text"));
    fields.forEach(
        (name, values) -> values.forEach(value -> body.append(head.formatted(name, "", value))));
    return (body + "--b:1--\r\n").getBytes(UTF_8);
  }

  /** The kept bytes are the start of a larger array. */
  private static ByteBuffer kept(byte[] body) {
    return ByteBuffer.wrap(Arrays.copyOf(body, body.length + 7), 0, body.length);
  }

  private static FormBody ofParts(byte[] body) {
    return FormBody.ofParts(BodyPart.split(kept(body), TYPE), UTF_8);
  }

  @Test
  void theFieldsAreThoseThatWereSent() throws IOException {
    for (int round = 0; round < 2_000; round++) {
      var fields = fields();
      assertThat(FormBody.ofEncoded(kept(encoded(fields)), UTF_8).fields()).isEqualTo(fields);
      FormBody form = ofParts(multipart(fields));
      assertThat(form.fields()).isEqualTo(fields);
      Part file = form.parts().get(0);
      assertThat(file.getSubmittedFileName() + " " + file.getContentType())
          .isEqualTo("é.txt text/plain");
      assertThat(file.getInputStream()).hasContent("text");
    }
  }

  @Test
  void damageMakesNoFieldLongerThanItsBody() {
    for (int round = 0; round < 20_000; round++) {
      byte[] whole = random.nextBoolean() ? encoded(fields()) : multipart(fields());
      byte[] body = Arrays.copyOf(whole, whole.length - random.nextInt(whole.length / 4 + 1));
      for (int hits = random.nextInt(4); hits > 0 && body.length > 0; hits--) {
        body[random.nextInt(body.length)] = (byte) "\r\n-\"%=;*\\\0".charAt(random.nextInt(10));
      }
      for (FormBody form : List.of(ofParts(body), FormBody.ofEncoded(kept(body), UTF_8))) {
        assertThat(
                form.fields().values().stream()
                    .flatMap(List::stream)
                    .mapToInt(String::length)
                    .sum())
            .isLessThanOrEqualTo(body.length);
      }
    }
  }

  @Test
  void theNumberOfFieldsIsBounded() {
    byte[] body = "a&".repeat(5 * FormBody.MOST_FIELDS).getBytes(UTF_8);
    assertThat(FormBody.ofEncoded(kept(body), UTF_8).fields().get("a"))
        .hasSize(FormBody.MOST_FIELDS);
  }

  @Test
  void bodiesShareTheBudgetButSmallOnesAlwaysFit() {
    var budget = new BodyBudget(DataSize.ofBytes(100));
    assertThat(budget.resize(0, budget.largest() + 1)).isFalse();
    assertThat(budget.resize(0, budget.largest())).isTrue();
    assertThat(budget.resize(0, BodyBudget.FREE)).isTrue();
    assertThat(budget.resize(BodyBudget.FREE, BodyBudget.FREE + 1)).isFalse();
    assertThat(budget.resize(budget.largest(), 0)).isTrue();
    assertThat(budget.resize(BodyBudget.FREE, BodyBudget.FREE + 1)).isTrue();
  }
}
