/** Formats numbers, times and sizes. */
const UNKNOWN = "–";
const SECOND = 1;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

export function number(value, digits = 0) {
  return value === undefined || value === null ? UNKNOWN : value.toLocaleString("en", {maximumFractionDigits: digits});
}

/** Turns a master's message, which is lower case with no full stop, into a sentence. */
export function sentence(text) {
  return text.charAt(0).toUpperCase() + text.slice(1) + ".";
}

/** Pluralizes: "1 record", "5 records". */
export function count(value, noun) {
  return `${number(value)} ${noun}${value === 1 ? "" : "s"}`;
}

/** Rounds to about three significant digits. */
export function rounded(value) {
  return number(value, value >= 100 ? 0 : value >= 10 ? 1 : 2);
}

/** A number that somebody has given, with all of its digits. */
export function given(value) {
  return value.toLocaleString("en", {maximumSignificantDigits: 21});
}

/** Resources by name, such as "127.5 cpus, 1,024 mem". */
export function amounts(resources) {
  return pairs(resources).map(([name, amount]) => `${given(amount)} ${name}`).join(", ");
}

export function bytes(value) {
  return value >= 1e9 ? `${rounded(value / 1e9)} GB` : value >= 1e6 ? `${rounded(value / 1e6)} MB` : `${rounded(value / 1e3)} kB`;
}

/** Formats a duration in the most suitable unit. */
export function elapsed(seconds) {
  if (seconds < 2 * MINUTE) return `${number(seconds)} s`;
  if (seconds < 2 * HOUR) return `${number(seconds / MINUTE)} min`;
  return seconds < 2 * DAY ? `${number(seconds / HOUR)} h` : `${number(seconds / DAY)} days`;
}

/** A duration such as PT1H30M, as the master writes it. */
export function duration(iso) {
  const parts = /^P(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:([\d.]+)S)?)?$/.exec(iso);
  if (parts === null) return iso;
  const named = ["days", "h", "min", "s"].map((unit, index) => parts[index + 1] && `${parts[index + 1]} ${unit}`);
  return named.filter(Boolean).join(" ") || "0 s";
}

/** Names with values, such as attributes and resources, by name. */
export function pairs(values) {
  return Object.entries(values ?? {}).sort(([one], [other]) => one < other ? -1 : 1);
}
