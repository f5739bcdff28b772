/** The HTTP client. It contacts only this master. */
const PATIENCE_MILLIS = 10_000;

/** Longer than the commit timeout, so that the outcome of a change is known. */
const PATIENCE_FOR_CHANGES_MILLIS = 60_000;

/** Omits any credentials in the URL that the page was opened with. */
const HERE = location.origin + location.pathname;

/** A failed request with a readable message; the status is 0 if there was no response. */
export class Problem extends Error {
  constructor(sentence, status) {
    super(sentence);
    this.status = status;
  }

  /** Whether only the leader can answer. */
  get isTheLeaders() {
    return this.status === 307;
  }
}

/** A path with parameters; those that are empty are left out. */
export function path(name, parameters) {
  const given = Object.entries(parameters).filter(([, value]) => value !== undefined && value !== "");
  return name + (given.length > 0 ? "?" + new URLSearchParams(given) : "");
}

/** Reads a resource; throws a Problem. */
export function ask(what) {
  return send("GET", what);
}

/** Reads a resource; returns a Problem on failure. */
export function tryToAsk(what) {
  return ask(what).catch(problem => {
    if (problem instanceof Problem) return problem;
    throw problem;
  });
}

/** Sends a change as the logged-in user; throws a Problem. */
export function change(method, what, body) {
  return send(method, what, body);
}

async function send(method, what, body) {
  let answer;
  try {
    answer = await fetch(new URL(what, HERE), {
      method,
      body: body === undefined ? undefined : JSON.stringify(body),
      headers: body === undefined ? {} : {"Content-Type": "application/json"},
      cache: "no-store",
      redirect: "manual",
      signal: AbortSignal.timeout(method === "GET" ? PATIENCE_MILLIS : PATIENCE_FOR_CHANGES_MILLIS),
    });
  } catch (failure) {
    throw new Problem(`this master does not answer (${failure.message.toLowerCase()})`, 0);
  }
  if (answer.type === "opaqueredirect") {
    throw new Problem("this is the leader's to answer, and this master does not lead", 307);
  }
  const said = await answer.json().catch(() => ({error: `the answer ${answer.status} is no JSON`}));
  if (!answer.ok) throw new Problem(said.error ?? `the answer was ${answer.status}`, answer.status);
  return said;
}
