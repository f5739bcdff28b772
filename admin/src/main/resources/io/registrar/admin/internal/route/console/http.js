/** The HTTP client. It contacts only this master. */
const READ_TIMEOUT_MILLIS = 10_000;

/** Longer than the commit timeout, so that the outcome of a change is known. */
const WRITE_TIMEOUT_MILLIS = 60_000;

/** Omits any credentials in the URL that the page was opened with. */
const BASE_URL = location.origin + location.pathname;

/** Has the master answer from its copy without a long wait, and keeps the browser from asking for a password. */
const CONSOLE = {"X-Requested-With": "registrar-console"};

/** A failed request with a readable message; the status is 0 if there was no response. */
export class RequestError extends Error {
  constructor(message, status) {
    super(message);
    this.status = status;
  }

  /** Whether only the leader can answer. */
  get isLeaderOnly() {
    return this.status === 307;
  }

  /** Whether the master does not let this user in: the login is unknown, lacks the role, or was tried too often. */
  get isDenied() {
    return [401, 403, 429].includes(this.status);
  }

  /** Whether a change may have been made all the same. With 503, a master says that it has made none. */
  get isOutcomeUnknown() {
    return this.status === 0 || this.status >= 500 && this.status !== 503;
  }
}

/** A path with parameters; those that are empty are left out. */
export function path(name, parameters) {
  const given = Object.entries(parameters).filter(([, value]) => value !== undefined && value !== "");
  return name + (given.length > 0 ? "?" + new URLSearchParams(given) : "");
}

/** Reads a resource; throws a RequestError. */
export function get(resource) {
  return send("GET", resource);
}

/** Reads a resource; returns a RequestError on failure. */
export function tryGet(resource) {
  return get(resource).catch(error => {
    if (error instanceof RequestError) return error;
    throw error;
  });
}

/** Opens a stream of server-sent events. */
export function events(resource) {
  return new EventSource(new URL(resource, BASE_URL));
}

/** Sends a change as the logged-in user; throws a RequestError. */
export function change(method, resource, body) {
  return send(method, resource, body);
}

async function send(method, resource, body) {
  let response;
  try {
    response = await fetch(new URL(resource, BASE_URL), {
      method,
      body: body === undefined ? undefined : JSON.stringify(body),
      headers: {...CONSOLE, ...(body === undefined ? {} : {"Content-Type": "application/json"})},
      cache: "no-store",
      redirect: "manual",
      signal: AbortSignal.timeout(method === "GET" ? READ_TIMEOUT_MILLIS : WRITE_TIMEOUT_MILLIS),
    });
  } catch (failure) {
    throw new RequestError(`no response from this master (${failure.message.toLowerCase()})`, 0);
  }
  if (response.type === "opaqueredirect") {
    throw new RequestError("this master is not the leader", 307);
  }
  const json = await response.json().catch(() => {
    throw new RequestError(`the response (HTTP ${response.status}) is not JSON`, response.ok ? 0 : response.status);
  });
  if (!response.ok) throw new RequestError(json.error ?? `HTTP ${response.status}`, response.status);
  return json;
}
