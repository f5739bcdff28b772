/** Times are entered and shown in the browser's zone. */
import {elapsed} from "./format.js";
import {InputError} from "./dialog.js";

const ZONE_NAMES = new Intl.DateTimeFormat("en", {timeZoneName: "short"});
export const ZONE = ZONE_NAMES.resolvedOptions().timeZone;

/** The attributes of an input for a time. Without a maximum, a browser takes years of six digits. */
export const TIME_INPUT = {type: "datetime-local", min: "1970-01-01T00:00", max: "9999-12-31T23:59"};

/** A timestamp with the name that the zone has then, which tells the two sides of a change of the clocks apart. */
export function time(iso) {
  const date = new Date(iso);
  if (Number.isNaN(date.getTime())) return iso;
  return `${local(date).replace("T", " ")} ${ZONE_NAMES.formatToParts(date).find(part => part.type === "timeZoneName").value}`;
}

/** Undefined for a time that is beyond a browser's calendar. */
export function ago(iso) {
  const seconds = (Date.now() - Date.parse(iso)) / 1000;
  if (Number.isNaN(seconds)) return undefined;
  return seconds < 0 ? `in ${elapsed(-seconds)}` : `${elapsed(seconds)} ago`;
}

/** What an input shows for a timestamp or a number of milliseconds; empty for anything else. */
export function inputValue(moment) {
  const date = new Date(moment);
  return Number.isNaN(date.getTime()) ? "" : local(date).slice(0, -":00".length);
}

/** The timestamp for an input's value; throws an InputError if the clocks skip it. */
export function entered(value) {
  const date = new Date(value);
  if (inputValue(date) !== value) throw new InputError(`There is no ${value.replace("T", " ")} in ${ZONE}.`);
  return date.toISOString();
}

/** A duration as the master reads it, for an input's number of some unit. */
export function enteredDuration(value, unitSeconds) {
  return `PT${Math.round(Number(value) * unitSeconds)}S`;
}

function local(date) {
  const two = number => String(number).padStart(2, "0");
  return `${date.getFullYear()}-${two(date.getMonth() + 1)}-${two(date.getDate())}T${two(date.getHours())}:${two(date.getMinutes())}:${two(date.getSeconds())}`;
}
