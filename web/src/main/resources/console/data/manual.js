/** @file Loads pages of the manual, which the build copies into the program. */
import { parseMarkdown } from "./markdown.js";

export const CONTENTS = "docs/README.md";

/** The files of the manual that the web port serves. */
const SERVED = /^docs\/(?:[a-z]+\/)*\w[\w.-]*\.(?:md|png|svg)(?:#|$)/;

/** @param {string} page such as {@link CONTENTS} */
export async function loadPage(page) {
  const response = SERVED.test(page) && page.endsWith(".md") && (await fetch(fileUrl(page)));
  if (!response || !response.ok) throw new Error(`The manual has no page ${page}.`);
  return parseMarkdown(await response.text());
}

/** @param {string} path such as `docs/images/cluster.svg` */
export function fileUrl(path) {
  return `console/${path}`;
}

/**
 * Returns the path and anchor that a link means, or null if the web port lacks that file.
 * @param {string} page on which the link stands
 * @param {string} link
 */
export function resolveLink(page, link) {
  const { protocol, pathname, hash } = new URL(link, `file:///${page}`);
  const target = pathname.slice(1) + decodeURIComponent(hash);
  return protocol === "file:" && SERVED.test(target) ? target : null;
}
