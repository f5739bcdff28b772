/** A record's value as JSON, text or hex. The master cuts long values, and leaves out private ones. */
import {element} from "./element.js";
import {count} from "./format.js";

const PREVIEW_LENGTH = 120;
const MAX_INDENT = 20;

export function preview(record) {
  if (record.base64 === undefined) return element("span", {class: "soft"}, "hidden");
  const {text, note, isJson} = read(record);
  const characters = [...text];
  return [element("code", null, characters.slice(0, PREVIEW_LENGTH).join(""), characters.length > PREVIEW_LENGTH && "…"),
    !isJson && element("span", {class: "soft"}, ` (${note})`)];
}

export function value(record) {
  if (record.base64 === undefined) return element("p", null, "The value is hidden: only an administrator may read it.");
  const {text, note, isJson, isCut, shown} = read(record);
  return [
    element("p", {class: isCut ? "warn" : "soft"}, `${note}.`, isCut && ` Cut after ${count(shown, "byte")}; a snapshot has all.`),
    element("pre", null, isJson ? indented(text) : text),
  ];
}

export function bytesOf(base64) {
  return Uint8Array.from(atob(base64), character => character.charCodeAt(0));
}

function read({base64, bytes: size}) {
  const bytes = bytesOf(base64);
  const isCut = bytes.length < size;
  const decoded = attempt(() => new TextDecoder("utf-8", {fatal: true, ignoreBOM: true}).decode(bytes, {stream: isCut}));
  const isJson = !isCut && attempt(() => JSON.parse(decoded)) !== undefined;
  const isText = isJson || decoded !== undefined && !/[^\P{Cc}\t\n\r]/u.test(decoded);
  const form = isJson ? "JSON" : !isText ? "not JSON, shown as hex" : isCut ? "shown as text" : "not JSON, shown as text";
  const text = isText ? decoded : Array.from(bytes, byte => byte.toString(16).padStart(2, "0")).join(" ");
  return {text, note: `${count(size, "byte")}, ${form}`, isJson, isCut, shown: bytes.length};
}

/** The result, or undefined if the parser refuses its input. */
function attempt(parse) {
  try {
    return parse();
  } catch {
    return undefined;
  }
}

/** Works on the text, since parsing would round long numbers and reorder names. */
function indented(json) {
  let depth = 0;
  const line = change => "\n" + "  ".repeat(Math.min(MAX_INDENT, depth += change));
  return json.replace(/"(?:[^"\\]|\\.)*"|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g, token => {
    if (token === "{" || token === "[") return token + line(1);
    if (token === "}" || token === "]") return line(-1) + token;
    return token === "," ? token + line(0) : token === ":" ? ": " : token.trim();
  });
}
