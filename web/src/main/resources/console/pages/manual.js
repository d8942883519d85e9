/** @file The manual with its runbooks. This page runs no SQL, so it works without a leader. */
import { CONTENTS, fileUrl, loadPage, resolveLink } from "../data/manual.js";
import { h } from "../ui/dom.js";
import { manualLink } from "../ui/widgets.js";

/** @import { Element, Part } from "../data/markdown.js" */

const RUNBOOKS = "docs/operations/OPERATIONS.md#when-something-is-wrong";

/** @type {import("../main.js").Page} */
export async function manualPage(root, signal, parameters) {
  const page = parameters.get("page") ?? CONTENTS;
  const blocks = await loadPage(page);
  if (signal.aborted) return;
  const article = h(
    "article.card",
    blocks.map((block) => toNode(block, page)),
  );
  root.append(h("div.manual", article, outline(blocks, page)));
  const wanted = [...article.querySelectorAll("[data-anchor]")].find(
    (heading) => heading.getAttribute("data-anchor") === parameters.get("heading"),
  );
  if (wanted instanceof HTMLElement) {
    wanted.classList.add("wanted");
    wanted.focus({ preventScroll: true });
    wanted.scrollIntoView();
  }
}

/**
 * @param {Element[]} blocks
 * @param {string} page
 */
function outline(blocks, page) {
  const sections = blocks.filter(({ tag }) => tag === "h2");
  return h(
    "nav",
    { "aria-label": "Outline" },
    h("b", "Manual"),
    h("a", { href: manualLink(CONTENTS) }, "Contents"),
    h("a", { href: manualLink(RUNBOOKS) }, "All runbooks"),
    sections.length > 0 && h("b", "On this page"),
    sections.map((section) =>
      h("a", { href: manualLink(`${page}#${section.anchor}`) }, plainText(section)),
    ),
  );
}

/**
 * @param {Part} part
 * @param {string} page
 * @returns {Node | string}
 */
function toNode(part, page) {
  if (typeof part === "string") return part;
  const { tag, target = "", anchor, start } = part;
  const children = part.children.map((child) => toNode(child, page));
  // The console's frame has the only heading of level 1.
  if (anchor) return h(`h${Number(tag[1]) + 1}`, { "data-anchor": anchor, tabindex: -1 }, children);
  if (tag === "table") return h("div.wide-table", h("table", children));
  if (tag !== "a" && tag !== "img") return h(tag, { start }, children);
  if (tag === "a" && /^https?:/.test(target)) {
    return h("a", { href: target, target: "_blank", rel: "noreferrer" }, children);
  }
  const path = resolveLink(page, target);
  if (!path) return h("span", { title: target }, children);
  return tag === "a"
    ? h("a", { href: manualLink(path) }, children)
    : h("img", { src: fileUrl(path), alt: plainText(part) });
}

/**
 * @param {Part} part
 * @returns {string}
 */
function plainText(part) {
  return typeof part === "string" ? part : part.children.map(plainText).join("");
}
