/** @file Opens the console in Chromium, and runs SQL beside it as an application would. */
import { chromium } from "playwright-core";

/** Long enough for an overloaded machine. Set the variable to see a failure sooner. */
const PATIENCE_MILLIS = Number(process.env.CONSOLE_PATIENCE_MILLIS ?? 180_000);

export function launchBrowser() {
  return chromium.launch({
    executablePath: process.env.CHROMIUM,
    timeout: PATIENCE_MILLIS,
    args: [
      "--disable-gpu",
      "--disable-quic",
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
      "--no-first-run",
    ],
  });
}

/**
 * Opens a tab. Its `faults` collect what must never happen: an uncaught error, an alert, a missing
 * file, a violation of the content security policy, or a request to another site.
 */
export async function openConsole(browser, url, options = {}) {
  const page = await browser.newPage({ viewport: { width: 1360, height: 954 }, ...options });
  page.setDefaultTimeout(PATIENCE_MILLIS);
  const faults = [];
  page.on("pageerror", (error) => faults.push(error.stack));
  page.on("dialog", (dialog) => faults.push(`dialog: ${dialog.message()}`));
  page.on(
    "response",
    (response) => response.status() === 404 && faults.push(`missing: ${response.url()}`),
  );
  page.on("request", (request) => {
    if (new URL(request.url()).origin !== new URL(url).origin)
      faults.push(`request: ${request.url()}`);
  });
  await page.addInitScript(() =>
    addEventListener("securitypolicyviolation", (event) => {
      throw new Error(`${event.sourceFile} violates ${event.violatedDirective}`);
    }),
  );
  await page.goto(url);
  return { page, faults };
}

export async function logIn(page, user, password) {
  await page.getByLabel("User").fill(user);
  await page.getByLabel("Password").fill(password);
  await page.keyboard.press("Enter");
}

/** Goes to a page by the keyboard. */
export async function visit(page, name) {
  await page.getByRole("link", { name, exact: true }).press("Enter");
  await page.getByRole("heading", { name, level: 1 }).waitFor();
}

export function click(scope, name) {
  return scope.getByRole("button", { name, exact: true }).first().click();
}

/** Clicks a button, and returns the file that it downloads. */
export async function download(page, button) {
  const [file] = await Promise.all([page.waitForEvent("download"), click(page, button)]);
  return file;
}

/** Waits until a text is visible. */
export function see(scope, text) {
  return scope.getByText(text).first().waitFor();
}

export function card(page, name) {
  return page.getByRole("region", { name, exact: true });
}

/** Replaces the text in the SQL editor. */
export async function typeSql(page, sql) {
  await page.locator(".editor .ace_scroller").click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.insertText(sql);
}

export async function runSql(page, sql) {
  await typeSql(page, sql);
  await page.keyboard.press("Control+Enter");
}

/** Returns a function that runs statements on one connection, and rejects if one fails. */
export function connect(url, token) {
  let baton = null;
  return async (...statements) => {
    const response = await fetch(new URL("v3/pipeline", url), {
      method: "POST",
      headers: token ? { Authorization: `Bearer ${token}` } : {},
      body: JSON.stringify({
        baton,
        requests: statements.map((sql) => ({ type: "execute", stmt: { sql } })),
      }),
    });
    const answer = await response.json();
    const error = response.ok ? answer.results.find((result) => result.error)?.error : answer;
    baton = answer.baton;
    if (error) throw new Error(error.message);
  };
}
