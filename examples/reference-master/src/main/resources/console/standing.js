/** The local status of this master, as opposed to the shared records. */
import {element} from "./element.js";
import {facts, moment} from "./part.js";
import {bytes, span} from "./words.js";

const SOON_SECONDS = 14 * 86_400;
const LITTLE = 0.1;

export function standing({state, since, release, trouble, backup, certificates = {}, disks = {}}) {
  return facts([
    ["Trouble", trouble && element("span", {class: "warn"}, trouble)],
    [state === "leading" ? "Leads since" : "Stands by since", since && moment(since)],
    ["Release", release],
    ["Last backup", backup && (backup.at ? moment(backup.at) : "none yet")],
    ...Object.entries(disks).map(([flag, disk]) => [`Disk of ${flag}`, free(disk)]),
    ...Object.entries(certificates).map(([flag, until]) => [`Certificate ${flag}`, validUntil(until)]),
  ]);
}

function free({freeBytes, totalBytes}) {
  return element("span", {class: freeBytes < LITTLE * totalBytes && "bad"}, `${bytes(freeBytes)} of ${bytes(totalBytes)} free`);
}

function validUntil(until) {
  const left = (Date.parse(until) - Date.now()) / 1000;
  return element("span", {class: left < SOON_SECONDS && "bad"}, left < 0 ? "HAS EXPIRED" : `valid for ${span(left)}`);
}
