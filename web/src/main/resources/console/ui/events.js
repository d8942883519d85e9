/** @file Lists the cluster's events, newest first. */
import { h } from "./dom.js";
import { placeholder } from "./widgets.js";

const TIME = new Intl.DateTimeFormat("en-GB", { timeStyle: "medium" });
const DATE_AND_TIME = new Intl.DateTimeFormat("en-GB", {
  dateStyle: "medium",
  timeStyle: "medium",
});

/** @type {Record<import("../data/timeline.js").EventKind, import("./widgets.js").Tone>} */
export const EVENT_TONES = {
  failure: "bad",
  recovery: "good",
  start: "good",
  election: "accent",
  membership: "warn",
};

/** @param {import("../data/timeline.js").ClusterEvent[]} events */
export function eventList(events) {
  if (events.length === 0) return placeholder("The nodes have recorded no events yet.");
  const items = events.map(({ time, kind, text }) =>
    h(`li.${EVENT_TONES[kind]}`, h("span", text), h("time.hint", moment(new Date(time * 1000)))),
  );
  return h("ol.events", { tabindex: 0 }, items.reverse());
}

/** @param {Date} date */
function moment(date) {
  const isToday = date.toDateString() === new Date().toDateString();
  return (isToday ? TIME : DATE_AND_TIME).format(date);
}
