/** @file A time series, drawn by uPlot. */
import uPlot from "../lib/uPlot.esm.js";
import { h } from "./dom.js";
import { EVENT_TONES } from "./events.js";

/** @import { Sample } from "../data/samples.js" */
/** @import { ClusterEvent } from "../data/timeline.js" */

const COLORS = ["#5b67f1", "#12a594", "#e8930c", "#d6409f"];
const HEIGHT = 160;
const SECONDS_MIN = 60;

/** The minimum top of the y-axis, so that an idle cluster's noise is not magnified. */
const TOP_MIN = 6;

/** @param {string} name of a CSS variable, which changes with the theme */
function themeColor(name) {
  return () => getComputedStyle(document.body).getPropertyValue(name);
}

/** @param {number} seconds */
function timeOfDay(seconds) {
  return new Date(seconds * 1000).toLocaleTimeString("en-GB");
}

/**
 * @param {[label: string, value: (sample: Sample) => number | null][]} lines
 * @param {(value: number | null | undefined) => string} format
 * @param {AbortSignal} signal destroys the plot
 */
export function timePlot(lines, format, signal) {
  const element = h("div.plot");
  /** @type {ClusterEvent[]} */
  let marked = [];
  const axis = {
    stroke: themeColor("--muted"),
    font: "11px Inter, system-ui, sans-serif",
    ticks: { show: false },
  };
  const plot = new uPlot(
    {
      width: 0,
      height: HEIGHT,
      padding: [6, 24, 0, 0],
      hooks: { draw: [(drawn) => markEvents(drawn, marked)] },
      cursor: { y: false, drag: { x: false } },
      scales: {
        x: { range: (_, min, max) => [Math.min(min, max - SECONDS_MIN), max] },
        y: { range: (_, _min, max) => [0, Math.max(TOP_MIN, max * 1.1)] },
      },
      axes: [
        {
          ...axis,
          size: 26,
          space: 90,
          grid: { show: false },
          values: (_, ticks) => ticks.map(timeOfDay),
        },
        {
          ...axis,
          size: 54,
          grid: { stroke: themeColor("--line"), width: 1 },
          values: (_, ticks) => ticks.map(format),
        },
      ],
      series: [{}, ...lines.map(([label], i) => series(label, COLORS[i], format))],
    },
    [[], ...lines.map(() => [])],
    element,
  );
  const resizing = new ResizeObserver(([{ contentRect }]) =>
    plot.setSize({ width: contentRect.width, height: HEIGHT }),
  );
  resizing.observe(element);
  signal.addEventListener("abort", () => {
    resizing.disconnect();
    plot.destroy();
  });
  /**
   * @param {Sample[]} samples
   * @param {ClusterEvent[]} events
   */
  const update = (samples, events) => {
    marked = events;
    plot.setData([
      samples.map(({ time }) => time),
      ...lines.map(([, value]) => samples.map(value)),
    ]);
  };
  return { element, update };
}

/**
 * Draws a dashed line at each event, in the colour that the list of events gives it.
 * @param {uPlot} plot
 * @param {ClusterEvent[]} events
 */
function markEvents(plot, events) {
  const { ctx, bbox } = plot;
  ctx.save();
  ctx.lineWidth = devicePixelRatio;
  ctx.globalAlpha = 0.7;
  ctx.setLineDash([3 * devicePixelRatio]);
  for (const { time, kind } of events) {
    const x = plot.valToPos(time, "x", true);
    if (x < bbox.left || x > bbox.left + bbox.width) continue;
    ctx.strokeStyle = themeColor(`--${EVENT_TONES[kind]}`)();
    ctx.beginPath();
    ctx.moveTo(x, bbox.top);
    ctx.lineTo(x, bbox.top + bbox.height);
    ctx.stroke();
  }
  ctx.restore();
}

/**
 * @param {string} label
 * @param {string} color
 * @param {(value: number | null | undefined) => string} format
 * @returns {uPlot.Series}
 */
function series(label, color, format) {
  return {
    label,
    stroke: color,
    fill: `${color}12`,
    width: 1.75,
    // Without points, a single request between two idle seconds would be invisible.
    points: { show: true, size: 2, fill: color },
    value: (plot, value, line, hovered) =>
      format(hovered === null ? plot.data[line]?.at(-1) : value),
  };
}
