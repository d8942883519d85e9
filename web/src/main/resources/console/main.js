/** @file Starts the console: the login, the frame around the pages, and navigation. */
import { logOut, resumeSession } from "./data/api.js";
import { indexBuilds, isLimited, leadingStatus, onCluster, watchCluster } from "./data/cluster.js";
import { activityPage } from "./pages/activity.js";
import { backupsPage } from "./pages/backups.js";
import { clusterPage } from "./pages/cluster.js";
import { connectPage } from "./pages/connect.js";
import { diagramPage } from "./pages/diagram.js";
import { equalityPage } from "./pages/equality.js";
import { feedsPage } from "./pages/feeds.js";
import { askForLogin } from "./pages/login.js";
import { manualPage } from "./pages/manual.js";
import { schemaPage } from "./pages/schema.js";
import { sqlPage } from "./pages/sql.js";
import { statementsPage } from "./pages/statements.js";
import { usersPage } from "./pages/users.js";
import { databaseSelector } from "./ui/databases.js";
import { h, render } from "./ui/dom.js";
import { icon } from "./ui/icons.js";
import { indexBuildBadge } from "./ui/index-builds.js";
import { badge, button, errorNotice } from "./ui/widgets.js";

/**
 * Fills a page.
 * @callback Page
 * @param {HTMLElement} root
 * @param {AbortSignal} signal aborted when the user leaves the page
 * @param {URLSearchParams} parameters what follows the page's name in the link
 * @returns {void | Promise<void>}
 */

const PAGES = /** @type {const} */ ([
  { name: "cluster", title: "Cluster", show: clusterPage },
  { name: "equality", title: "Equality", show: equalityPage },
  { name: "sql", title: "SQL", show: sqlPage },
  { name: "schema", title: "Schema", show: schemaPage },
  { name: "diagram", title: "Diagram", show: diagramPage },
  { name: "feeds", title: "Feeds", show: feedsPage },
  { name: "activity", title: "Activity", show: activityPage },
  { name: "statements", title: "Statements", show: statementsPage },
  { name: "users", title: "Users", show: usersPage },
  { name: "backups", title: "Backups", show: backupsPage },
  { name: "connect", title: "Connect", show: connectPage },
  { name: "manual", title: "Manual", show: manualPage },
]);

const navigation = h("nav", { "aria-label": "Pages" });
const heading = h("h1", { tabindex: -1 });
const builds = h("div.builds");
const mode = h("div");
const health = h("div.health", { role: "status" });
const main = h("main");
let currentVisit = new AbortController();

/** Shows the page that the address names, as in `#/schema?table=Track`. */
async function navigate() {
  const [, name, query] = /^#\/(\w+)\??(.*)$/.exec(location.hash) ?? [];
  const page = PAGES.find((each) => each.name === name) ?? PAGES[0];
  currentVisit.abort();
  currentVisit = new AbortController();
  document.title = `${page.title} · Lockstep`;
  heading.textContent = page.title;
  render(
    navigation,
    PAGES.map((each) =>
      h(
        "a",
        { href: `#/${each.name}`, "aria-current": each === page && "page" },
        icon(each.name),
        each.title,
      ),
    ),
  );
  const root = h("div.stack");
  main.replaceChildren(root);
  try {
    await page.show(root, currentVisit.signal, new URLSearchParams(query));
  } catch (error) {
    root.replaceChildren(errorNotice(error));
  }
}

/** @param {import("./data/cluster.js").ClusterState} state */
function healthBadge({ report, error }) {
  if (error || !report) return badge("No connection", "bad");
  if (!report.takesWrites) return badge("Takes no writes", "bad");
  if (report.problems.length > 0) return badge("Needs attention", "warn");
  return isLimited(report) ? badge("Has a leader") : badge("Healthy", "good");
}

/** @param {import("./data/cluster.js").Report} report */
function modeBadge(report) {
  const name = leadingStatus(report)["setting.sqlMode"];
  return (
    name &&
    h(
      "a",
      { href: "#/connect" },
      badge(`SQL mode: ${name}`, name === "standard" ? "plain" : "warn"),
    )
  );
}

function applyTheme() {
  const preferred = matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
  document.documentElement.dataset.theme = localStorage.getItem("theme") ?? preferred;
}

function switchTheme() {
  localStorage.setItem(
    "theme",
    document.documentElement.dataset.theme === "dark" ? "light" : "dark",
  );
  applyTheme();
}

applyTheme();
const session = (await resumeSession()) ?? (await askForLogin());
document.body.replaceChildren(
  h(
    "aside.sidebar",
    h("div.brand", h("img", { src: "console/logo.svg", alt: "" }), "Lockstep"),
    navigation,
    h("footer", h("small", "Database"), session.database),
  ),
  h(
    "div.content",
    h(
      "header.topbar",
      heading,
      builds,
      databaseSelector(session.database),
      mode,
      health,
      button(icon("theme"), switchTheme, { "aria-label": "Switch between light and dark" }),
      session.user && button(`Log out ${session.user}`, logOut),
    ),
    main,
  ),
);
onCluster((state) => {
  render(health, healthBadge(state));
  render(builds, state.report && !state.error && indexBuildBadge(indexBuilds(state.report)));
  render(mode, state.report && modeBadge(state.report));
});
watchCluster();
addEventListener("hashchange", () => {
  heading.focus();
  navigate();
});
await navigate();
