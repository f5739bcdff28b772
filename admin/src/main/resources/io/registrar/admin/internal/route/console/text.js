/** Shows users' text as what it is. */

/** Escapes the characters that would reverse or hide the text beside them. */
export function harmless(text) {
  return text.replace(/\p{Bidi_Control}|[^\P{Cc}\t\n\r]/gu, escaped);
}

/**
 * An ID or a name, in which nothing is invisible, so that no two look alike. Only a single space between two other
 * characters stays.
 */
export function exact(name) {
  return name.replace(/(?! )[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}␣]|\\(?=u[0-9a-f]{4})/gu, escaped)
    .replace(/^ +| +$| {2,}/g, spaces => "␣".repeat(spaces.length));
}

/** The name that exact has shown as this text. */
export function fromExact(text) {
  return text.replaceAll("␣", " ").replace(/\\u([0-9a-f]{4})/g, (all, unit) => String.fromCharCode(parseInt(unit, 16)));
}

function escaped(character) {
  return character.split("").map(unit => "\\u" + unit.charCodeAt(0).toString(16).padStart(4, "0")).join("");
}
