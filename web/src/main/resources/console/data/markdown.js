/** @file Parses the part of Markdown that the manual uses. HTML in it stays text. */

/**
 * An element, named by its HTML tag.
 * @typedef {object} Element
 * @property {string} tag
 * @property {Part[]} children
 * @property {string} [target] of a link or an image, as written
 * @property {string} [anchor] of a heading
 * @property {number} [start] the first number of an ordered list
 */

/** @typedef {Element | string} Part */

const HEADING = /^(#{1,6}) (.*)/;
const ITEM = /^(?:-|(\d+)\.) +/;
const FENCE = /^`{3,}/;

/** Lines that end a paragraph. A number other than 1 may just be the end of a sentence. */
const INTERRUPTION = /^(?:\s*$|#{1,6} |- |1\. |```|\||<!--)/;

const INLINE = new RegExp(
  [
    /\\(?<escaped>[^\w\s])/,
    /(?<ticks>`+)(?<code>[^]+?)\k<ticks>/,
    /(?<image>!)?\[(?<label>(?:`[^`]*`|[^[\]`])*)\]\((?<target>[^)\s]+)\)/,
    /<(?<url>https?:[^>\s]+)>/,
    /\*\*(?<strong>(?:`[^`]*`|[^`])+?)\*\*/,
    /\*(?<emphasis>[^\s*`](?:`[^`]*`|[^*`])*)(?<!\s)\*/,
  ]
    .map(({ source }) => source)
    .join("|"),
  "g",
);

/**
 * @param {string} text
 * @returns {Element[]}
 */
export function parseMarkdown(text) {
  return blocks(text.split(/\r?\n/));
}

/** @param {string[]} lines are consumed */
function blocks(lines) {
  const result = [];
  while (lines.length > 0) {
    if (/^(?:<!--.*-->)?\s*$/.test(lines[0])) lines.shift();
    else result.push(block(lines));
  }
  return result;
}

/**
 * @param {string[]} lines begin with the block, which is consumed
 * @returns {Element}
 */
function block(lines) {
  const first = lines[0];
  if (ITEM.test(first)) return list(lines);
  if (first.startsWith("|")) return table(takeWhile(lines, (line) => line.startsWith("|")));
  if (first.startsWith("    ")) {
    const code = takeWhile(lines, (line) => isIndented(line, 4)).map((line) => line.slice(4));
    return { tag: "pre", children: [code.join("\n").trimEnd()] };
  }
  lines.shift();
  const [fence] = FENCE.exec(first) ?? [];
  if (fence) {
    const code = takeWhile(lines, (line) => !line.startsWith(fence));
    lines.shift();
    return { tag: "pre", children: [code.join("\n")] };
  }
  const [, level, title] = HEADING.exec(first) ?? [];
  if (level) return { tag: `h${level.length}`, anchor: anchorOf(title), children: inline(title) };
  const rest = takeWhile(lines, (line) => !INTERRUPTION.test(line));
  return { tag: "p", children: inline([first, ...rest].map((line) => line.trim()).join(" ")) };
}

/**
 * @param {string[]} lines
 * @returns {Element}
 */
function list(lines) {
  const start = ITEM.exec(lines[0])?.[1];
  const children = [];
  for (let item; (item = ITEM.exec(lines[0] ?? "")) && !item[1] === !start;) {
    const indent = item[0].length;
    const own = [...lines.splice(0, 1), ...takeWhile(lines, (line) => isIndented(line, indent))];
    children.push({ tag: "li", children: blocks(own.map((line) => line.slice(indent))) });
  }
  return start ? { tag: "ol", start: Number(start), children } : { tag: "ul", children };
}

/**
 * @param {string[]} lines the headings, a rule, and the rows
 * @returns {Element}
 */
function table([headings, , ...rows]) {
  /** @type {(line: string, tag: string) => Element} */
  const row = (line, tag) => ({
    tag: "tr",
    children: line
      .split(/(?<!\\)\|/)
      .slice(1, -1)
      .map((cell) => ({ tag, children: inline(cell.trim().replaceAll("\\|", "|")) })),
  });
  return { tag: "table", children: [row(headings, "th"), ...rows.map((line) => row(line, "td"))] };
}

/**
 * @param {string} text
 * @returns {Part[]}
 */
function inline(text) {
  const parts = [];
  let end = 0;
  for (const match of text.matchAll(INLINE)) {
    parts.push(text.slice(end, match.index), span(match.groups ?? {}));
    end = match.index + match[0].length;
  }
  return [...parts, text.slice(end)].filter(Boolean);
}

/**
 * @param {Record<string, string>} groups of {@link INLINE}
 * @returns {Part}
 */
function span({ escaped, code, image, label, target, url, strong, emphasis }) {
  if (escaped) return escaped;
  if (code) return { tag: "code", children: [code] };
  if (image) return { tag: "img", target, children: [label] };
  if (target) return { tag: "a", target, children: inline(label) };
  if (url) return { tag: "a", target: url, children: [url] };
  return { tag: strong ? "b" : "em", children: inline(strong ?? emphasis) };
}

/**
 * Returns the anchor that GitHub gives a heading.
 * @param {string} title
 */
function anchorOf(title) {
  return title
    .toLowerCase()
    .replace(/[^\p{L}\p{N}_ -]/gu, "")
    .replaceAll(" ", "-");
}

/**
 * @param {string} line counts as indented if it is empty
 * @param {number} spaces
 */
function isIndented(line, spaces) {
  return line.slice(0, spaces).trim() === "";
}

/**
 * Removes and returns the leading lines that pass a test.
 * @param {string[]} lines
 * @param {(line: string) => boolean} test
 */
function takeWhile(lines, test) {
  const end = lines.findIndex((line) => !test(line));
  return lines.splice(0, end < 0 ? lines.length : end);
}
