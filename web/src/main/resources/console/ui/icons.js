/** @file Line icons on a grid of 24 by 24. */
import { svg } from "./dom.js";

const PATHS = {
  cluster: "M9 3h6v6H9zM2 15h6v6H2zM16 15h6v6h-6zM12 9v3M5 15v-3h14v3",
  equality: "M12 3l8 3v6c0 4-3 7.5-8 9-5-1.5-8-5-8-9V6zM9 10h6M9 14h6",
  sql: "M3 4h18v16H3zM7 9l3 3-3 3M13 15h4",
  schema: "M3 4h18v16H3zM3 9h18M3 14.5h18M9 9v11",
  feeds: "M4 4a16 16 0 0 1 16 16M4 11a9 9 0 0 1 9 9M5 18a1 1 0 1 0 .01 0z",
  activity: "M2 12h4l3-8 6 16 3-8h4",
  statements: "M4 5h16M4 10h12M4 15h8M4 20h4",
  backups: "M3 4h18v5H3zM5 9v11h14V9M10 13h4",
  connect: "M9 3v5M15 3v5M6 8h12v4a6 6 0 0 1-12 0zM12 18v3",
  theme: "M20 14.5A8.5 8.5 0 1 1 9.5 4 7 7 0 0 0 20 14.5z",
  run: "M7 4l13 8-13 8z",
  pause: "M8 5v14M16 5v14",
  power: "M12 3v9M7 6.5a8 8 0 1 0 10 0",
  copy: "M9 9h11v11H9zM5 15H4V4h11v1",
  download: "M12 4v11M7 11l5 5 5-5M4 20h16",
  check: "M12 3a9 9 0 1 0 .01 0zM8 12l3 3 5-6",
  alert: "M12 3l10 17H2zM12 10v4M12 17v.01",
};

/** @param {keyof typeof PATHS} name */
export function icon(name) {
  return svg(
    "svg.icon",
    { viewBox: "0 0 24 24", "aria-hidden": true },
    svg("path", { d: PATHS[name] }),
  );
}
