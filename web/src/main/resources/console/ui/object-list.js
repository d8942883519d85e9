/** @file A list of links in groups, with a filter. It stands beside the chosen entry's details. */
import { h, input, render } from "./dom.js";
import { icon } from "./icons.js";

/**
 * @typedef {object} Entry
 * @property {string} label
 * @property {string} href
 * @property {Parameters<typeof icon>[0]} symbol
 * @property {string | false} [note]
 * @property {boolean} isChosen
 */

/**
 * @param {string} title
 * @param {{ name: string, entries: Entry[] }[]} groups a filter also matches `name.label`
 * @param {...import("./dom.js").Content} footer
 */
export function objectList(title, groups, ...footer) {
  const links = h("nav", { "aria-label": title });
  const filter = input({
    type: "search",
    placeholder: "Filter",
    "aria-label": `Filter ${title.toLowerCase()}`,
    oninput: showLinks,
  });
  function showLinks() {
    const wanted = filter.value.toLowerCase();
    const sections = groups.map(({ name, entries }) => {
      const matches = entries.filter(({ label }) =>
        `${name}.${label}`.toLowerCase().includes(wanted),
      );
      const heading = h("h3", h("span", name), h("small", matches.length));
      const isShown = matches.length > 0 || !wanted;
      return isShown && h("div", { role: "group", "aria-label": name }, heading, matches.map(link));
    });
    render(links, sections);
  }
  showLinks();
  // The list has no size until the caller has put it into the page.
  requestAnimationFrame(() => {
    const chosen = links.querySelector("[aria-current]");
    const hiddenPixels =
      (chosen?.getBoundingClientRect().bottom ?? 0) - links.getBoundingClientRect().bottom;
    if (hiddenPixels > 0) links.scrollTop = hiddenPixels + links.clientHeight / 2;
  });
  return h("div.card.object-list", filter, links, ...footer);
}

/** @param {Entry} entry */
function link({ label, href, symbol, note, isChosen }) {
  return h(
    "a",
    { href, "aria-current": isChosen },
    icon(symbol),
    h("span", label),
    note && h("small", note),
  );
}
