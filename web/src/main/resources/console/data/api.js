/** @file Sends authenticated requests to the web server, and manages the login session. */

/** @typedef {{ token: string, user: string, database: string }} Session */

/** While the page gets another token, its old one is expected to fail. */
let switching = false;

/** @returns {Session | null} */
export function currentSession() {
  return JSON.parse(sessionStorage.getItem("session") ?? "null");
}

/** @returns {Record<string, string>} the header that proves this tab's login, if there is one */
export function authorization() {
  const session = currentSession();
  return session ? { Authorization: `Bearer ${session.token}` } : {};
}

/** Returns this tab's session, a new one if the cluster has no users, or else null. */
export async function resumeSession() {
  return currentSession() ?? (await logIn("", "").catch(() => null));
}

/**
 * @param {string} user
 * @param {string} password
 * @returns {Promise<Session>}
 */
export async function logIn(user, password) {
  return keep(await request("api/login", { user, password }));
}

/**
 * Runs a change that ends the present login, and then logs in with the new password.
 * @param {() => Promise<void>} change
 * @param {string} user
 * @param {string} password
 */
export async function logInAfter(change, user, password) {
  switching = true;
  try {
    await change();
    await logIn(user, password);
  } finally {
    switching = false;
  }
}

/**
 * Opens the console of another database. That asks for a login, unless it accepts the present one.
 * @param {string} database
 */
export async function switchDatabase(database) {
  if (database === currentSession()?.database) return;
  switching = true;
  await request("api/switch", { database }).then(keep, () => sessionStorage.clear());
  const root = location.pathname.replace(/(\/db\/[^/]+)?\/$/, "");
  location.assign(`${root}/db/${encodeURIComponent(database)}/${location.hash.split("?")[0]}`);
}

/** @param {Session} session */
function keep(session) {
  // The editor's draft and history outlive an expired login, but must not pass to another user.
  const user = `${session.database}/${session.user}`;
  if (sessionStorage.getItem("user") !== user) sessionStorage.clear();
  sessionStorage.setItem("user", user);
  sessionStorage.setItem("session", JSON.stringify(session));
  return session;
}

export async function logOut() {
  try {
    await request("api/logout", {});
  } finally {
    sessionStorage.clear();
    location.reload();
  }
}

/** The web port has not answered, so the request may or may not have had an effect. */
export class NoAnswerError extends Error {}

/**
 * Sends a GET, or a POST if there is a body. Restarts the console if the login has expired.
 * @param {string} path
 * @param {object} [body]
 * @param {{ headers?: Record<string, string>, signal?: AbortSignal }} [options]
 * @returns {Promise<any>} the JSON of the response
 */
export async function request(path, body, { headers, signal } = {}) {
  const session = currentSession();
  let response, answer;
  try {
    response = await fetch(path, {
      method: body ? "POST" : "GET",
      body: JSON.stringify(body),
      headers: { ...headers, ...authorization() },
      signal,
    });
    answer = await response.json();
  } catch (cause) {
    throw new NoAnswerError(`${location.host} does not answer.`, { cause });
  }
  if (
    response.status === 401 &&
    session &&
    session.token === currentSession()?.token &&
    !switching
  ) {
    sessionStorage.removeItem("session");
    location.reload();
  }
  if (!response.ok) throw new Error(answer.message);
  return answer;
}
