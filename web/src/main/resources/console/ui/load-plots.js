/** @file The plots of the cluster page, which all show the same period. */
import { REQUEST_KINDS } from "../data/samples.js";
import { h, render } from "./dom.js";
import { duration, rate } from "./format.js";
import { timePlot } from "./plot.js";
import { button, card } from "./widgets.js";

const PERIOD_SECONDS = { "1 min": 60, "10 min": 600, "1 hour": 3600 };

/** The period that begins shortly before the demonstration's traffic. */
const DEMO_PERIOD = "Traffic";
const BEFORE_DEMO_SECONDS = 10;

/**
 * @param {() => void} onChange called when the user chooses another period
 * @param {AbortSignal} signal destroys the plots
 */
export function loadPlots(onChange, signal) {
  const kinds = Object.entries(REQUEST_KINDS);
  const requests = timePlot(
    kinds.map(([kind, label]) => [label, (sample) => sample.perSecond[kind]]),
    rate,
    signal,
  );
  const latency = timePlot(
    kinds.map(([kind, label]) => [label, (sample) => sample.meanMillis[kind]]),
    duration,
    signal,
  );
  const lag = timePlot([["Slowest node", (sample) => sample.lag]], rate, signal);
  const periods = h("div.periods", { role: "group", "aria-label": "Period" });
  let period = "1 hour";
  let wasRunning = false;

  /** @param {string} label */
  function periodButton(label) {
    const choose = () => {
      period = label;
      onChange();
    };
    return button(label, choose, { "aria-pressed": String(label === period) });
  }

  /**
   * @param {import("../data/samples.js").Sample[]} samples
   * @param {import("../data/timeline.js").ClusterEvent[]} events
   * @param {import("./demo.js").Traffic} [traffic] when it starts, the plots switch to its period
   */
  function update(samples, events, traffic) {
    const isRunning = traffic?.state === "running";
    if (isRunning && !wasRunning) period = DEMO_PERIOD;
    wasRunning = isRunning;
    /** @type {Record<string, number>} */
    const choices = {
      ...(traffic && { [DEMO_PERIOD]: traffic.ageMillis / 1000 + BEFORE_DEMO_SECONDS }),
      ...PERIOD_SECONDS,
    };
    const seconds = Math.max(PERIOD_SECONDS["1 min"], choices[period] ?? Infinity);
    const shown = samples.filter(({ time }) => time > Date.now() / 1000 - seconds);
    render(periods, Object.keys(choices).map(periodButton));
    [requests, latency, lag].forEach((plot) => plot.update(shown, events));
  }

  return {
    requests: card({ title: "Requests per second", actions: periods }, requests.element),
    latency: card({ title: "Mean latency" }, latency.element),
    lag: card({ title: "Replication lag in log entries" }, lag.element),
    update,
  };
}
