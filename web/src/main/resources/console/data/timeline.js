/** @file The cluster's last hour, as the nodes have recorded it. */

/** @import { Sample } from "./samples.js" */

/**
 * @typedef {"failure" | "recovery" | "election" | "start" | "membership"} EventKind
 * @typedef {{ time: number, kind: EventKind, text: string }} ClusterEvent
 */

/**
 * @typedef {object} RecordedSample
 * @property {number} timeMillis
 * @property {number} durationMillis
 * @property {number} lag
 * @property {{ kind: string, count: number, micros: number }[]} requests
 */

/**
 * The response of `api/history`. Its times are those of a node's clock.
 * @typedef {object} HistoryReport
 * @property {number} nowMillis
 * @property {RecordedSample[]} samples
 * @property {{ timeMillis: number, kind: EventKind, text: string }[]} events
 */

const KEEP_MILLIS = 3_600_000;

/** A smaller difference between the clocks may be just the time that the response took. */
const CLOCK_TOLERANCE_MILLIS = 5000;

export class Timeline {
  /** @type {RecordedSample[]} */
  #recorded = [];

  /** How far the browser's clock is ahead of the node's. */
  #offsetMillis = 0;

  /** @type {ClusterEvent[]} oldest first */
  events = [];

  /** The time after which samples are still to be fetched. */
  get afterMillis() {
    return this.#recorded.at(-1)?.timeMillis ?? 0;
  }

  /**
   * @param {HistoryReport} report
   * @param {number} browserMillis
   */
  add({ nowMillis, samples, events }, browserMillis) {
    const offset = browserMillis - nowMillis;
    this.#offsetMillis = Math.abs(offset) > CLOCK_TOLERANCE_MILLIS ? offset : 0;
    this.#recorded = [...this.#recorded, ...samples].filter(
      ({ timeMillis }) => timeMillis > nowMillis - KEEP_MILLIS && timeMillis <= nowMillis,
    );
    this.events = events.map(({ timeMillis, kind, text }) => ({
      time: this.#browserSeconds(timeMillis),
      kind,
      text,
    }));
  }

  /**
   * Returns the recorded samples, followed by the finer ones that this tab has measured itself.
   * @param {Sample[]} live
   * @returns {Sample[]}
   */
  samplesWith(live) {
    const end = live[0]?.time ?? Infinity;
    const recorded = this.#recorded.map((sample) => this.#toRates(sample));
    return [...recorded.filter(({ time }) => time < end), ...live];
  }

  /** @param {RecordedSample} recorded */
  #toRates({ timeMillis, durationMillis, lag, requests }) {
    /** @type {Sample} */
    const sample = { time: this.#browserSeconds(timeMillis), perSecond: {}, meanMillis: {}, lag };
    for (const { kind, count, micros } of requests) {
      sample.perSecond[kind] = (count * 1000) / durationMillis;
      sample.meanMillis[kind] = count > 0 ? micros / count / 1000 : null;
    }
    return sample;
  }

  /** @param {number} nodeMillis */
  #browserSeconds(nodeMillis) {
    return (nodeMillis + this.#offsetMillis) / 1000;
  }
}
