/** @file Downloads that need a login. A link cannot send the token, so it carries a ticket. */
import { request } from "../data/api.js";
import { download } from "./dom.js";

/**
 * @param {string} path
 * @param {string} fileName
 */
export async function downloadWithTicket(path, fileName) {
  const { ticket } = await request("api/ticket", {});
  download(`${path}?${new URLSearchParams({ ticket })}`, fileName);
}
