/** The local status of this master, as opposed to the shared records. */
import {element} from "./element.js";
import {properties, timestamp} from "./components.js";
import {bytes, elapsed} from "./format.js";

const EXPIRY_WARNING_SECONDS = 14 * 86_400;
const MIN_FREE_FRACTION = 0.1;
const SINCE = {leading: "Became leader", standby: "Became standby", starting: "Started"};

/** @param ageMillis that of the records in which this master has found the last backup */
export function masterStatus(status, ageMillis = 0) {
  const {state, since, storage, release, applicationVersion, warnings = [], backup, certificates = {}, disks = {}} = status;
  return properties([
    ...warnings.map(warning => ["Warning", element("span", {class: "warn"}, warning)]),
    [SINCE[state], since && timestamp(since)],
    ["Storage", storage.registry],
    ["Application version", applicationVersion],
    ["Registrar version", release],
    ["Last backup", backup && lastBackup(status, ageMillis)],
    ...Object.entries(disks).map(([flag, disk]) => [`Disk (${flag})`, free(disk)]),
    ...Object.entries(certificates).map(([flag, until]) => [`Certificate (${flag})`, validUntil(until)]),
  ]);
}

/** As "registrar status" does, it allows twice the interval, because a backup may be in progress. */
function lastBackup({backup: {at, intervalSeconds}, storage, state, since, time}, ageMillis) {
  if (storage.version === undefined) return "unknown, since this master has no copy of the records";
  const secondsSince = moment => (Date.parse(time) - ageMillis - Date.parse(moment)) / 1000;
  const leads = state === "leading";
  const isLate = (at !== undefined || leads) && secondsSince(at ?? since) > 2 * intervalSeconds;
  const hasTried = leads && secondsSince(since) > intervalSeconds; // a new leader may be making one now
  return [
    at ? timestamp(at) : "none yet",
    isLate && element("div", {class: "bad"},
      `Backups are ${hasTried ? "failing" : "overdue"}: one is due every ${elapsed(intervalSeconds)}. See the leader's log.`),
  ];
}

function free({freeBytes, totalBytes}) {
  return element("span", {class: freeBytes < MIN_FREE_FRACTION * totalBytes && "bad"}, `${bytes(freeBytes)} of ${bytes(totalBytes)} free`);
}

function validUntil(until) {
  const left = (Date.parse(until) - Date.now()) / 1000;
  return element("span", {class: left < EXPIRY_WARNING_SECONDS && "bad"}, left < 0 ? "expired " : "expires ", timestamp(until));
}
