/** @file How to connect an application or DBeaver to this cluster. */
import { currentSession } from "../data/api.js";
import { leadingStatus, onCluster } from "../data/cluster.js";
import { jdbcUrl, loadSetup } from "../data/setup.js";
import { h, render } from "../ui/dom.js";
import { icon } from "../ui/icons.js";
import { downloadWithTicket } from "../ui/ticket-download.js";
import { button, card, errorNotice, notice } from "../ui/widgets.js";

/** @import { Report } from "../data/cluster.js" */
/** @import { Setup } from "../data/setup.js" */

/** @type {import("../main.js").Page} */
export async function connectPage(root, signal) {
  const setup = await loadSetup();
  const { database = "", user = "" } = currentSession() ?? {};
  let copied = "";
  /** @param {Report} report */
  function show(report) {
    const url = jdbcUrl(report, database, setup.tls);
    const copy = button(
      [icon(copied === url ? "check" : "copy"), copied === url ? "Copied" : "Copy"],
      async () => {
        await navigator.clipboard.writeText(url);
        copied = url;
        show(report);
      },
    );
    const hint = "It names every node, so that the driver can connect while one is down.";
    render(
      root,
      card(
        { title: "JDBC URL", hint, actions: copy },
        h("div.stack.padded", h("pre.url", url), urlNotes(report, setup, user)),
      ),
      driverCard(setup, user),
      dbeaverCard(report, setup, database, user),
    );
  }
  onCluster(
    ({ report, error }) => (report ? show(report) : render(root, errorNotice(error))),
    signal,
  );
}

/**
 * @param {Report} report
 * @param {Setup} setup
 * @param {string} user
 */
function urlNotes(report, { tls }, user) {
  return [
    tls &&
      h(
        "p",
        "Replace ",
        h("code", "ca.crt"),
        " with the path of the certificate of the cluster's authority.",
      ),
    !user && h("p", "The cluster has no users, so you need no name and no password."),
    leadingStatus(report)["setting.sqlMode"] === "sqlite" &&
      notice(
        "warn",
        "The database is in SQLite's mode: declared types are only hints, and decimals are not exact. " +
          "An administrator can switch it for good with ALTER DATABASE SET sql_mode = standard.",
      ),
  ];
}

/**
 * @param {Setup} setup
 * @param {string} user
 */
function driverCard({ driver }, user) {
  const example = `try (Connection connection = DriverManager.getConnection(url${user && ", user, password"})) {
  System.out.println(connection.getMetaData().getDriverName());
}`;
  return card(
    {
      title: "Java",
      hint: `Put ${driver ?? "the jar from the distribution's directory driver"} on the class path. It has no dependencies, and its class is dev.lockstep.jdbc.Driver.`,
      actions:
        driver &&
        button(
          [icon("download"), "Download the driver"],
          () => downloadWithTicket("api/driver", driver),
          { class: "primary" },
        ),
    },
    h("div.padded", h("pre", example)),
  );
}

/**
 * @param {Report} report
 * @param {Setup} setup
 * @param {string} database
 * @param {string} user
 */
function dbeaverCard(report, { tls }, database, user) {
  const addresses = report.nodes.map(({ address }) => address).join(",");
  // DBeaver appends its field Port to its field Host, so that port belongs to the last node.
  const colon = addresses.lastIndexOf(":");
  const settings = {
    Host: addresses.slice(0, colon),
    Port: addresses.slice(colon + 1),
    Database: database,
    ...(user && { Username: user }),
  };
  const isSqliteMode = leadingStatus(report)["setting.sqlMode"] === "sqlite";
  const actions = button([icon("download"), "Download drivers.xml"], () =>
    downloadWithTicket("api/dbeaver", "drivers.xml"),
  );
  return card(
    {
      title: "DBeaver",
      hint: "You need the driver, and drivers.xml, which describes it to DBeaver.",
      actions,
    },
    h(
      "ol.steps",
      installationSteps(),
      h(
        "li",
        "Start DBeaver, choose ",
        h("b", `New Database Connection → Lockstep${isSqliteMode ? " (SQLite mode)" : ""}`),
        ", and enter:",
        fields(settings),
        report.nodes.length > 1 && "DBeaver appends the port to the last host.",
      ),
      tls &&
        h(
          "li",
          "Under ",
          h("b", "Driver properties"),
          ", set ",
          h("code", "sslrootcert"),
          " to the full path of ca.crt.",
        ),
    ),
  );
}

function installationSteps() {
  const directories = {
    Linux: "~/.local/share/DBeaverData",
    macOS: "~/Library/DBeaverData",
    Windows: "%APPDATA%\\DBeaverData",
  };
  return [
    h("li", "Close DBeaver, and open its data directory:", fields(directories)),
    h(
      "li",
      "Create the directory ",
      h("code", "drivers/lockstep"),
      " there, and put the driver into it.",
    ),
    h(
      "li",
      "Put drivers.xml into ",
      h("code", "workspace6/.metadata/.config"),
      ".",
      h(
        "p.hint",
        "If that file exists, keep it. Add this line to dbeaver.ini instead, below -vmargs: ",
        h("code", "-Ddbeaver.drivers.configuration-file=/path/to/drivers.xml"),
      ),
    ),
  ];
}

/** @param {Record<string, string>} values */
function fields(values) {
  return h(
    "dl.fields",
    Object.entries(values).flatMap(([name, value]) => [
      h("dt.hint", name),
      h("dd", h("code", value)),
    ]),
  );
}
