/** @file What the web port offers, and how a program connects to the cluster. */
import { request } from "./api.js";
import { leadingStatus } from "./cluster.js";

/**
 * @typedef {object} Setup
 * @property {boolean} development whether this is the console of `lockstep dev`
 * @property {boolean} tls whether the nodes require TLS
 * @property {string | null} driver the name of the driver's jar, if the web port can serve it
 */

/** @returns {Promise<Setup>} */
export function loadSetup() {
  return request("api/setup");
}

/**
 * @param {import("./cluster.js").Report} report
 * @param {string} database
 * @param {boolean} tls
 */
export function jdbcUrl(report, database, tls) {
  const hosts = report.nodes.map(({ address }) => address).join(",");
  const properties = [
    leadingStatus(report)["setting.sqlMode"] === "standard" && "dialect=postgresql",
    tls && "sslrootcert=ca.crt",
  ]
    .filter(Boolean)
    .join("&");
  return `jdbc:lockstep://${hosts}/${encodeURIComponent(database)}${properties && `?${properties}`}`;
}
