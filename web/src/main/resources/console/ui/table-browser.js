/** @file Pages, sorts and filters the rows of a table or view. The database does all three. */
import { executeStatement } from "../data/database.js";
import { countQuery, OPERATORS, pageQuery, takesValue } from "../data/table-query.js";
import { textOf } from "../data/values.js";
import { h, input, render, select } from "./dom.js";
import { count } from "./format.js";
import { resultTable } from "./result.js";
import { button, errorNotice, placeholder } from "./widgets.js";

/** @import { Row } from "../data/database.js" */
/** @import { Filter, Sort, Source } from "../data/table-query.js" */

const PAGE_ROWS = 50;

/** Counting reads every row, so it stops here unless the user asks for more. */
const COUNTED_ROWS_MAX = 100_000;

export class TableBrowser {
  #source;
  #chips = h("div.filters");
  #grid = h("div.result", placeholder("Loading…"));
  #pager = h("div.toolbar");

  /** @type {Filter[]} */
  #filters = [];

  /** @type {Sort | undefined} */
  #sort;

  /** @type {number | "many" | undefined} the number of matching rows, once they are counted */
  #total;

  /** Cancels the running queries, whose results must not replace those of later queries. */
  #loading = new AbortController();

  /**
   * @param {Source} source
   * @param {AbortSignal} signal cancels the running queries
   */
  constructor(source, signal) {
    this.#source = source;
    this.element = h("div.browser", this.#filterForm(), this.#chips, this.#grid, this.#pager);
    signal.addEventListener("abort", () => this.#loading.abort());
    if (!signal.aborted) this.#load(0);
  }

  /** Shows the first page, and counts the rows again. */
  refresh() {
    this.#total = undefined;
    return this.#load(0);
  }

  #filterForm() {
    const { columns } = this.#source;
    const column = select(
      columns.map(({ name }) => name),
      { "aria-label": "Column" },
    );
    const operator = select(OPERATORS, { "aria-label": "Operator" });
    const value = input({ "aria-label": "Value", placeholder: "Value" });
    operator.onchange = () => {
      value.disabled = !takesValue(operator.value);
    };
    /** @param {Event} event */
    const onsubmit = (event) => {
      event.preventDefault();
      const filter = {
        column: columns[column.selectedIndex],
        operator: operator.value,
        value: value.value,
      };
      value.value = "";
      this.#setFilters([...this.#filters, filter]);
    };
    return h("form.filters", { onsubmit }, column, operator, value, h("button", "Add filter"));
  }

  /** @param {Filter[]} filters */
  #setFilters(filters) {
    this.#filters = filters;
    const chips = filters.map((filter) => {
      const { column, operator, value } = filter;
      const text = `${column.name} ${operator}${takesValue(operator) ? ` “${value}”` : ""}`;
      const remove = () => this.#setFilters(filters.filter((other) => other !== filter));
      return button(`${text} ×`, remove, {
        class: "badge accent",
        "aria-label": `Remove filter ${text}`,
      });
    });
    render(this.#chips, chips);
    this.refresh();
  }

  /**
   * A heading that sorts upwards, then downwards, and then not at all.
   * @param {Row} column
   */
  #heading(column) {
    const sort = this.#sort?.column === column ? this.#sort : undefined;
    const toggle = () => {
      this.#sort = sort?.descending ? undefined : { column, descending: Boolean(sort) };
      return this.#load(0);
    };
    const arrow = sort ? (sort.descending ? " ↓" : " ↑") : "";
    return button(column.name + arrow, toggle, { class: sort ? "link" : "sort", title: "Sort" });
  }

  /**
   * @param {number} offset
   * @param {number} countedMax
   */
  async #load(offset, countedMax = COUNTED_ROWS_MAX) {
    this.#loading.abort();
    this.#loading = new AbortController();
    const { signal } = this.#loading;
    this.#grid.ariaBusy = "true";
    const page = await this.#showPage(offset, signal).catch((error) => {
      if (!signal.aborted) this.#showError(error);
    });
    if (signal.aborted) return;
    this.#grid.ariaBusy = "false";
    if (!page) return;
    this.#showPager(offset, page);
    if (this.#total !== undefined) return;
    try {
      const { rows } = await executeStatement(
        countQuery(this.#source, this.#filters, countedMax + 1),
        { signal, zone: this.#source.zone },
      );
      const total = Number(textOf(rows[0][0]));
      this.#total = total > countedMax ? "many" : total;
      this.#showPager(offset, page);
    } catch (error) {
      if (!signal.aborted) this.#pager.append(errorNotice(error));
    }
  }

  /**
   * @param {number} offset
   * @param {AbortSignal} signal
   */
  async #showPage(offset, signal) {
    // One row more than a page tells whether there is a next page.
    const statement = pageQuery(this.#source, this.#filters, this.#sort, offset, PAGE_ROWS + 1);
    const result = await executeStatement(statement, { signal, zone: this.#source.zone });
    const rows = result.rows.slice(0, PAGE_ROWS);
    render(
      this.#grid,
      resultTable(result.cols, rows, (i) => this.#heading(this.#source.columns[i])),
    );
    this.#grid.firstElementChild?.scrollTo({ top: 0 });
    const page = { end: offset + rows.length, hasNext: result.rows.length > PAGE_ROWS };
    if (!page.hasNext) {
      this.#total = rows.length > 0 || offset === 0 ? page.end : undefined;
    } else if (typeof this.#total === "number" && this.#total <= page.end) {
      // Rows were added since the count.
      this.#total = undefined;
    }
    return page;
  }

  /** @param {unknown} error */
  #showError(error) {
    // The headings are gone, so the user could not undo a sort that has caused the error.
    this.#sort = undefined;
    render(this.#grid, h("div.padded", errorNotice(error)));
    render(this.#pager);
  }

  /**
   * @param {number} offset
   * @param {{ end: number, hasNext: boolean }} page
   */
  #showPager(offset, { end, hasNext }) {
    const total = this.#total;
    const last = typeof total === "number" ? Math.floor((total - 1) / PAGE_ROWS) * PAGE_ROWS : 0;
    const totalText = total === "many" ? `more than ${count(COUNTED_ROWS_MAX)}` : count(total);
    const countAll = () => {
      this.#total = undefined;
      return this.#load(offset, Infinity);
    };
    render(
      this.#pager,
      button("First", () => this.#load(0), { disabled: offset === 0 }),
      button("Previous", () => this.#load(offset - PAGE_ROWS), { disabled: offset === 0 }),
      button("Next", () => this.#load(end), { disabled: !hasNext }),
      button("Last", () => this.#load(last), { disabled: last <= offset }),
      end > offset &&
        h(
          "span.hint",
          `Rows ${count(offset + 1)} to ${count(end)}`,
          total !== undefined && ` of ${totalText}`,
        ),
      total === "many" && button("Count all", countAll, { class: "link" }),
    );
  }
}
