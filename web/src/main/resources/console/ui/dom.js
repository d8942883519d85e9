/**
 * @file Creates and updates elements. Strings always become text nodes, so that markup in data is
 * never interpreted.
 */

/**
 * @typedef {Node | string | number | false | null | undefined} Child
 * @typedef {Child | Child[]} Content
 * @typedef {Record<string, string | number | boolean | undefined | EventListener>} Attributes
 */

/**
 * Creates an HTML element: `h("a.quiet", { href }, "text")`.
 * @param {string} selector the tag, and class names after dots
 * @param {...(Attributes | Content)} parts false, null and undefined are left out
 */
export function h(selector, ...parts) {
  const [tag, ...classes] = selector.split(".");
  return fill(document.createElement(tag), classes, parts);
}

/**
 * Creates an SVG element, with the arguments of {@link h}.
 * @param {string} selector
 * @param {...(Attributes | Content)} parts
 */
export function svg(selector, ...parts) {
  const [tag, ...classes] = selector.split(".");
  return fill(document.createElementNS("http://www.w3.org/2000/svg", tag), classes, parts);
}

/** @param {Attributes} attributes */
export function input(attributes) {
  return fill(document.createElement("input"), [], [attributes]);
}

/**
 * @param {string[]} options
 * @param {Attributes} attributes
 */
export function select(options, attributes) {
  return fill(
    document.createElement("select"),
    [],
    [attributes, options.map((text) => h("option", text))],
  );
}

/**
 * @template {Element} E
 * @param {E} element
 * @param {string[]} classes
 * @param {(Attributes | Content)[]} parts
 */
function fill(element, classes, parts) {
  for (const part of parts.flat()) {
    if (part instanceof Node) {
      element.append(part);
    } else if (typeof part === "string" || typeof part === "number") {
      element.append(String(part));
    } else if (part) {
      setAttributes(element, part);
    }
  }
  element.classList.add(...classes);
  return element;
}

/**
 * @param {Element} element
 * @param {Attributes} attributes
 */
function setAttributes(element, attributes) {
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") {
      Object.assign(element, { [name]: value });
    } else if (value !== false && value !== undefined) {
      element.setAttribute(name, String(value));
    }
  }
}

/**
 * Gives an element new content, and changes only the nodes that differ. A page that refreshes each
 * second thus keeps its focus, selected text and scroll position. The content must be newly
 * created, and may have no handlers but `onclick`.
 * @param {Element} parent
 * @param {...Content} content
 */
export function render(parent, ...content) {
  patchChildren(parent, h("div", ...content));
}

/**
 * @param {Element} shown
 * @param {Element} wanted
 */
function patchChildren(shown, wanted) {
  const before = [...shown.childNodes];
  const after = [...wanted.childNodes];
  before.slice(after.length).forEach((node) => node.remove());
  after.forEach((node, i) => (i < before.length ? patch(before[i], node) : shown.append(node)));
}

/**
 * @param {ChildNode} shown
 * @param {ChildNode} wanted
 */
function patch(shown, wanted) {
  if (shown.nodeName !== wanted.nodeName) {
    shown.replaceWith(wanted);
  } else if (shown instanceof Element && wanted instanceof Element) {
    for (const name of shown.getAttributeNames()) {
      if (!wanted.hasAttribute(name)) shown.removeAttribute(name);
    }
    for (const { name, value } of wanted.attributes) {
      if (shown.getAttribute(name) !== value) shown.setAttribute(name, value);
    }
    if (shown instanceof HTMLElement && wanted instanceof HTMLElement)
      shown.onclick = wanted.onclick;
    patchChildren(shown, wanted);
  } else if (shown.nodeValue !== wanted.nodeValue) {
    shown.nodeValue = wanted.nodeValue;
  }
}

/**
 * Has the browser save a file.
 * @param {string} url
 * @param {string} fileName
 */
export function download(url, fileName) {
  h("a", { href: url, download: fileName }).click();
}
