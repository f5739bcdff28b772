/** The local status of this master, as opposed to the shared records. */
import {element} from "./element.js";
import {properties, timestamp} from "./components.js";
import {bytes} from "./format.js";

const EXPIRY_WARNING_SECONDS = 14 * 86_400;
const MIN_FREE_FRACTION = 0.1;

export function masterStatus({state, since, storage, release, applicationVersion, warnings = [], backup, certificates = {}, disks = {}}) {
  return properties([
    ...warnings.map(warning => ["Warning", element("span", {class: "warn"}, warning)]),
    [state === "leading" ? "Became leader" : "Became standby", since && timestamp(since)],
    ["Storage", storage.registry],
    ["Application version", applicationVersion],
    ["Registrar version", release],
    ["Last backup", backup && (backup.at ? timestamp(backup.at) : "none yet")],
    ...Object.entries(disks).map(([flag, disk]) => [`Disk (${flag})`, free(disk)]),
    ...Object.entries(certificates).map(([flag, until]) => [`Certificate (${flag})`, validUntil(until)]),
  ]);
}

function free({freeBytes, totalBytes}) {
  return element("span", {class: freeBytes < MIN_FREE_FRACTION * totalBytes && "bad"}, `${bytes(freeBytes)} of ${bytes(totalBytes)} free`);
}

function validUntil(until) {
  const left = (Date.parse(until) - Date.now()) / 1000;
  return element("span", {class: left < EXPIRY_WARNING_SECONDS && "bad"}, left < 0 ? "expired " : "expires ", timestamp(until));
}
