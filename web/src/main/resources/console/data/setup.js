/** @file What the web port offers, and how a program connects to the cluster. */
import { request } from "./api.js";

/**
 * @typedef {object} Setup
 * @property {boolean} development whether this is the console of `lockstep dev`
 * @property {boolean} tls whether the nodes require TLS
 * @property {string | null} driver the name of the driver's jar, if the web port can serve it
 * @property {string} timeZone the browser's, or UTC if the web port does not know that zone
 */

/** @returns {Promise<Setup>} */
export function loadSetup() {
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  return request(`api/setup?${new URLSearchParams({ timeZone })}`);
}

/**
 * @param {import("./cluster.js").Report} report
 * @param {string} database
 * @param {boolean} tls
 */
export function jdbcUrl(report, database, tls) {
  const hosts = report.nodes.map(({ address }) => address).join(",");
  return `jdbc:lockstep://${hosts}/${encodeURIComponent(database)}${tls ? "?sslrootcert=ca.crt" : ""}`;
}
