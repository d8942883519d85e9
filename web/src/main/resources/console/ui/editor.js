/** @file The SQL editor: Ace, with completion of names and marks for errors. */
import { listTables } from "../data/catalog.js";
import { listColumns, quoteName, shownName, shownSql } from "../data/database.js";
import { h } from "./dom.js";

/** @import { Ace } from "ace-builds" */

/** @type {Promise<void> | undefined} */
let aceLoaded;

/** @param {string} name */
function loadScript(name) {
  return new Promise((onload, reject) => {
    const onerror = () => reject(new Error("The editor cannot be loaded. Reload the page."));
    document.head.append(h("script", { src: `console/lib/${name}.js`, onload, onerror }));
  });
}

/** Loads the Ace editor lazily, because its size would delay the first page. */
export function loadEditor() {
  aceLoaded ??= loadScript("ace").then(async () => {
    ace.config.set("useStrictCSP", true);
    await Promise.all(["mode-sql", "ext-language_tools"].map(loadScript));
  });
  return aceLoaded;
}

/** The SQL editor. Create an instance only after {@link loadEditor} has completed. */
export class Editor {
  #ace;
  #errorMarker = 0;
  /** @type {Map<string, Promise<import("../data/database.js").Row[]>>} */
  #columns = new Map();
  #tables = listTables().catch(() => []);

  /**
   * @param {HTMLElement} element
   * @param {string} text
   * @param {{ onRun: () => void, onChange: (text: string) => void }} listeners
   */
  constructor(element, text, { onRun, onChange }) {
    this.#ace = ace.edit(element, {
      mode: "ace/mode/sql",
      minLines: 8,
      maxLines: 22,
      fontSize: 13,
      tabSize: 2,
      showPrintMargin: false,
      showFoldWidgets: false,
      enableBasicAutocompletion: true,
      enableKeyboardAccessibility: true,
    });
    this.#ace.completers = [
      {
        getCompletions: (_editor, _session, _position, _prefix, done) =>
          this.#names().then((names) => done(null, names)),
      },
      ace.require("ace/ext/language_tools").keyWordCompleter,
    ];
    this.#ace.renderer.setScrollMargin(10, 10, 0, 0);
    this.#ace.commands.addCommand({
      name: "run",
      bindKey: { win: "Ctrl-Enter", mac: "Command-Enter|Ctrl-Enter" },
      exec: onRun,
    });
    // These commands would load parts of Ace that the console does not ship.
    for (const name of ["find", "replace", "gotoline", "showSettingsMenu", "openCommandPallete"]) {
      this.#ace.commands.removeCommand(name);
    }
    this.#ace.on("change", () => {
      this.clearError();
      onChange(this.text);
    });
    this.text = text;
  }

  get text() {
    return this.#ace.getValue();
  }

  set text(text) {
    this.#ace.setValue(text, 1);
    this.#ace.focus();
  }

  /** Returns the selected text, or without a selection all text, and where it begins. */
  selection() {
    const sql = this.#ace.getSelectedText();
    const offset = this.#ace.session.doc.positionToIndex(this.#ace.getSelectionRange().start);
    return sql ? { sql, offset } : { sql: this.text, offset: 0 };
  }

  /**
   * @param {number} start
   * @param {number} end
   */
  markError(start, end) {
    const { session } = this.#ace;
    const range = ace.Range.fromPoints(
      session.doc.indexToPosition(start, 0),
      session.doc.indexToPosition(end, 0),
    );
    this.#errorMarker = session.addMarker(range, "error-mark", "text");
    this.#ace.renderer.scrollCursorIntoView(range.start, 0.5);
  }

  clearError() {
    this.#ace.session.removeMarker(this.#errorMarker);
  }

  /** Reads the names for completion again, because the schema may have changed. */
  reloadNames() {
    this.#tables = listTables().catch(() => []);
    this.#columns.clear();
  }

  destroy() {
    this.#ace.destroy();
  }

  /** Returns all tables, and the columns of those that the text mentions. */
  async #names() {
    const text = this.text.toLowerCase();
    const names = [];
    for (const { name, kind } of await this.#tables) {
      names.push(completion(name, kind));
      if (text.includes(shownName(name).toLowerCase())) {
        const columns = this.#columns.get(name) ?? listColumns(name).catch(() => []);
        this.#columns.set(name, columns);
        const table = shownName(name);
        names.push(...(await columns).map((column) => completion(column.name, table)));
      }
    }
    return names;
  }
}

/**
 * @param {string} name
 * @param {string} meta shown beside the name
 * @returns {Ace.Completion}
 */
function completion(name, meta) {
  return {
    caption: shownName(name),
    value: shownSql(/^[a-z_][\w∷]*$/i.test(name) ? name : quoteName(name)),
    meta,
    score: 100,
  };
}
