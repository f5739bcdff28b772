package io.registrar.spring.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** What a request carries. The large ones exceed what a standby may keep. */
enum Body {
  NONE,
  JSON,
  FORM,
  FORM_WITH_BARE_FIELD,
  ODD_FORM,
  LATIN_FORM,
  MALFORMED_FORM,
  MULTIPART,
  GZIP_JSON,
  GZIP_FORM,
  MIDDLING_FORM,
  LARGE_BYTES,
  LARGE_FORM,
  LARGE_MULTIPART,
  LARGE_GZIP;

  private static final String FORM_TYPE = "application/x-www-form-urlencoded";
  private static final int LARGE = 150_000;

  boolean isLarge() {
    return name().startsWith("LARGE");
  }

  boolean isForm() {
    return name().contains("FORM");
  }

  boolean isMultipart() {
    return name().contains("MULTIPART");
  }

  boolean isPacked() {
    return name().contains("GZIP");
  }

  boolean hasFields() {
    return (isForm() || isMultipart()) && !isPacked();
  }

  List<String> headers() {
    String type =
        switch (this) {
          case NONE -> "";
          case JSON, GZIP_JSON -> "application/json";
          // Not ISO-8859-1, whose case Jetty changes in HTTP/1 and leaves alone in HTTP/2.
          case LATIN_FORM -> FORM_TYPE + "; charset=windows-1252";
          case MULTIPART, LARGE_MULTIPART -> "multipart/form-data; boundary=edge";
          case LARGE_BYTES, LARGE_GZIP -> "application/octet-stream";
          default -> FORM_TYPE;
        };
    if (type.isEmpty()) {
      return List.of();
    }
    return isPacked()
        ? List.of("Content-Type: " + type, "Content-Encoding: gzip")
        : List.of("Content-Type: " + type);
  }

  /** A form or a multipart body begins with the given fields. */
  byte[] bytes(Map<String, String> fields) {
    var form = new StringBuilder();
    fields.forEach((name, value) -> form.append(name).append('=').append(value).append('&'));
    String text =
        switch (this) {
          case NONE -> "";
          case JSON, GZIP_JSON -> "{\"text\":\"é😀\"}\r\n";
          case FORM, GZIP_FORM -> form + "a=1&b=two";
          case FORM_WITH_BARE_FIELD -> form + "a=1&force";
          case ODD_FORM -> form + "z=1!&a=%c3%a9+x%20y&z=&b==&c=é&a=*~";
          case LATIN_FORM -> form + "a=%E9";
          case MALFORMED_FORM -> form + "a=%zz&&=1&b=2&";
          case MIDDLING_FORM -> form + "a=" + letters(30_000) + "&b=2";
          case LARGE_FORM -> form + "a=" + letters(LARGE) + "&b=2";
          case MULTIPART -> parts(fields, "one\r\n--edg\r\né");
          case LARGE_MULTIPART -> parts(fields, letters(LARGE));
          case LARGE_BYTES, LARGE_GZIP -> letters(LARGE * 2);
        };
    return isPacked() ? Bytes.packed(text.getBytes(UTF_8)) : text.getBytes(UTF_8);
  }

  private static String parts(Map<String, String> fields, String file) {
    String head = "--edge\r\nContent-Disposition: form-data; name=";
    var text = new StringBuilder();
    fields.forEach((name, value) -> text.append(head + '"' + name + "\"\r\n\r\n" + value + "\r\n"));
    return text
        + head
        + "\"a\"\r\n\r\né\r\n"
        + head
        + "\"file\"; filename=\"résumé.pdf\"\r\n"
        + "Content-Type: application/pdf\r\nNote: kept\r\n\r\n"
        + file
        + "\r\n--edge--\r\n";
  }

  private static String letters(int count) {
    var text = new StringBuilder();
    new SplittableRandom(count).ints(count, 'a', 'z' + 1).forEach(text::appendCodePoint);
    return text.toString();
  }
}
