/** @file The failover demonstration of `lockstep dev`: sample traffic, and nodes to stop. */
import { request } from "../data/api.js";
import { h } from "./dom.js";
import { count, duration, plural } from "./format.js";
import { icon } from "./icons.js";
import { button, card, notice } from "./widgets.js";

/**
 * @typedef {object} Traffic
 * @property {"running" | "stopping" | "stopped"} state
 * @property {number} ageMillis since it was started
 * @property {number} acknowledged
 * @property {number} failed orders that ended with an error
 * @property {number} checked acknowledged orders that the latest check has looked for
 * @property {number} missing
 * @property {number} surplus rows that repeat an order, or belong to none
 * @property {number} pauseMillis since the latest successful statement
 * @property {number} longestPauseMillis
 * @property {string} error of the latest statement
 */

/** A pause that is longer than an election should take. */
const STALLED_MILLIS = 4000;

export class Demo {
  /** @type {{ running: Record<string, boolean>, traffic?: Traffic } | undefined} */
  #state;
  #onChange;
  #busy = false;

  /** Counts the actions that have ended, to ignore a state that was read before the latest one. */
  #actions = 0;

  /** @param {() => void} onChange */
  constructor(onChange) {
    this.#onChange = onChange;
  }

  async refresh() {
    const actions = this.#actions;
    const state = await request("api/demo");
    if (actions === this.#actions) this.#state = state;
  }

  /** The latest run of sample traffic, if there was one. */
  get traffic() {
    return this.#state?.traffic;
  }

  /** @param {string | null} leader */
  card(leader) {
    if (!this.#state) return null;
    const { running, traffic } = this.#state;
    const nodes = Object.keys(running);
    const canFailOver = nodes.length >= 3;
    const hint = canFailOver
      ? "Send orders to the table sample_order, stop the leader, and see whether any order is lost."
      : "Send orders to the table sample_order. To survive a failure, start with --nodes 3.";
    const stopped = nodes.filter((node) => !running[node]);
    const actions = [
      // In a group of their own, so that a focused button keeps its meaning when a node starts.
      h(
        "div.actions",
        stopped.map((node) => this.#button(`Start ${node}`, "start-node", node)),
      ),
      traffic && traffic.state !== "stopped"
        ? this.#button([icon("pause"), "Stop traffic"], "stop-traffic", null, {
            disabled: traffic.state === "stopping",
          })
        : this.#button([icon("run"), "Start traffic"], "start-traffic", null, { class: "primary" }),
      canFailOver && this.#stopButton([icon("power"), "Stop the leader"], leader),
    ];
    return card({ title: "Try a failover", hint, actions }, traffic && trafficReport(traffic));
  }

  /** @param {string} node */
  nodeButton(node) {
    const running = this.#state?.running[node];
    if (running === undefined) return null;
    return running ? this.#stopButton("Stop", node) : this.#button("Start", "start-node", node);
  }

  /**
   * @param {import("./dom.js").Content} label
   * @param {string | null} node
   */
  #stopButton(label, node) {
    const running = this.#state?.running ?? {};
    const isLast = Object.values(running).filter(Boolean).length < 2;
    return this.#button(label, "stop-node", node, {
      class: "danger",
      disabled: !node || !running[node] || isLast,
    });
  }

  /**
   * @param {import("./dom.js").Content} label
   * @param {string} action
   * @param {string | null} node
   * @param {{ class?: string, disabled?: boolean }} attributes
   */
  #button(label, action, node, attributes = {}) {
    const disabled = this.#busy || attributes.disabled;
    return button(label, () => this.#act(action, node), { ...attributes, disabled });
  }

  /**
   * @param {string} action
   * @param {string | null} node
   */
  async #act(action, node) {
    this.#busy = true;
    this.#onChange();
    try {
      this.#state = await request(`api/demo/${action}`, { node });
    } finally {
      this.#actions++;
      this.#busy = false;
      this.#onChange();
    }
  }
}

/** @param {Traffic} traffic */
function trafficReport(traffic) {
  const numbers = [
    ["Acknowledged", count(traffic.acknowledged)],
    ["Missing", count(traffic.missing)],
    ["Duplicates", count(traffic.surplus)],
    ["Errors", count(traffic.failed)],
    ["Longest pause", duration(traffic.longestPauseMillis)],
  ];
  return h(
    "div.traffic",
    h(
      "dl",
      numbers.map(([label, value]) => h("div", h("dt.hint", label), h("dd", value))),
    ),
    verdict(traffic),
  );
}

/** @param {Traffic} traffic */
function verdict({ state, acknowledged, checked, missing, surplus, pauseMillis, error }) {
  if (missing > 0 || surplus > 0)
    return notice(
      "bad",
      `The check has failed: ${plural(missing, "order")} missing, ${plural(surplus, "row")} too many.`,
    );
  if (error && state === "stopped") return notice("bad", `The traffic has ended: ${error}`);
  if (error || pauseMillis > STALLED_MILLIS)
    return notice("warn", "Waiting for the cluster, which needs a majority of its nodes.");
  if (checked === 0) return h("p.hint", "No order has been checked yet.");
  const which = checked === acknowledged && state === "stopped" ? "All" : "The first";
  return notice("good", `${which} ${count(checked)} acknowledged orders are there exactly once.`);
}
