/** @file The console's reading of the manual, without a browser. */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { resolveLink } from "../../main/resources/console/data/manual.js";
import { parseMarkdown } from "../../main/resources/console/data/markdown.js";

const ROOT = new URL("../../../../", import.meta.url);

const descendants = (parts) => parts.flatMap((part) => [part, ...descendants(part.children ?? [])]);
const pages = new Map(
  readdirSync(new URL("docs", ROOT), { recursive: true })
    .filter((name) => name.endsWith(".md"))
    .map((name) => `docs/${name}`)
    .map((page) => [page, descendants(parseMarkdown(readFileSync(new URL(page, ROOT), "utf8")))]),
);

/** Writes a tree as `tag(children)`. */
function outline(parts) {
  return parts.map((part) => (part.tag ? `${part.tag}(${outline(part.children)})` : part)).join("");
}

test("blocks nest, and neither code nor HTML is interpreted", () => {
  const text = [
    "<!-- note -->",
    "1. **Stop `a*b`** <img src=x>",
    "   on *one* node:",
    "",
    "   ```sh",
    "   # [not](a.md) **this**",
    "   ```",
    "2. Read on.",
    "",
    "| a | b |",
    "|---|---|",
    "| `x \\|\\| y` | [`z[1]`](Z.md) |",
  ];
  assert.equal(
    outline(parseMarkdown(text.join("\n"))),
    "ol(li(p(b(Stop code(a*b)) <img src=x> on em(one) node:)pre(# [not](a.md) **this**))" +
      "li(p(Read on.)))table(tr(th(a)th(b))tr(td(code(x || y))td(a(code(z[1])))))",
  );
});

test("a link leads only to a file of the manual", () => {
  const resolve = (link) => resolveLink("docs/start/A.md", link);
  assert.equal(resolve("#b"), "docs/start/A.md#b");
  assert.equal(resolve("../guides/B.md#c"), "docs/guides/B.md#c");
  assert.deepEqual(["../../CHANGELOG.md", "a.yml", "javascript:docs/A.md"].map(resolve), [
    null,
    null,
    null,
  ]);
});

// MONITORING.md links the runbook of each kind of problem, as ManualTest checks.
test("every link between pages, and so every problem's runbook, leads to a heading", () => {
  const links = [...pages].flatMap(([page, parts]) =>
    parts.filter(({ tag }) => tag === "a").map(({ target }) => resolveLink(page, target)),
  );
  const broken = links.filter((link) => {
    const [page, heading] = link?.split("#") ?? [];
    return (
      link &&
      !pages.get(page)?.some(({ tag, anchor }) => (heading ? anchor === heading : tag === "h1"))
    );
  });
  assert.ok(links.includes("docs/operations/runbooks/NODE-DOWN.md#a-node-has-lost-its-log"));
  assert.deepEqual(broken, []);
});

test("no page has Markdown that the console would show as text", () => {
  const leftOver = [...pages].flatMap(([page, parts]) =>
    parts
      .filter(({ tag }) => tag && tag !== "code" && tag !== "pre")
      .flatMap(({ children }) => children)
      .filter((child) => typeof child === "string" && /`|\*\*|\]\(|\|---|<!--/.test(child))
      .map((text) => `${page}: ${text}`),
  );
  assert.deepEqual(leftOver, []);
});
