package io.registrar.spring.comparison;

/** Cookies, and headers that a careless proxy would change. */
enum OtherHeaders {
  NONE(""),
  COOKIES("Cookie: a=1; b=2"),
  COOKIES_IN_TWO_LINES("Cookie: a=1\nCookie: b=2; a=3"),
  ODD_COOKIES("Cookie: quoted=\"x\"; empty=; equal=a=b"),
  REPEATED("Note: one\nnote: two, three\nNote: one"),
  EMPTY("Note: "),
  LATIN("Note: café"),
  ACCEPTS_GZIP("Accept-Encoding: gzip"),
  BROWSER(
      "Accept: text/html,*/*;q=0.8\nAccept-Encoding: gzip, br\nAccept-Language: de\nUser-Agent: Browser/1");

  final String lines;

  OtherHeaders(String lines) {
    this.lines = lines;
  }
}
