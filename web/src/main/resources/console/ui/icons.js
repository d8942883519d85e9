/** @file Line icons on a grid of 24 by 24. */
import { svg } from "./dom.js";

const PATHS = {
  cluster: "M9 3h6v6H9zM2 15h6v6H2zM16 15h6v6h-6zM12 9v3M5 15v-3h14v3",
  equality: "M12 3l8 3v6c0 4-3 7.5-8 9-5-1.5-8-5-8-9V6zM9 10h6M9 14h6",
  sql: "M3 4h18v16H3zM7 9l3 3-3 3M13 15h4",
  schema: "M3 4h18v16H3zM3 9h18M3 14.5h18M9 9v11",
  diagram: "M3 3h7v7H3zM14 14h7v7h-7zM14 3h7v5h-7zM10 6h4M6.5 10v7.5H14",
  users:
    "M9 4a3.5 3.5 0 1 0 .01 0zM2.5 20a6.5 6 0 0 1 13 0M16 4.5a3.5 3.5 0 0 1 0 6M18 14.5c2 1 3.5 3 3.5 5.5",
  user: "M12 4a4 4 0 1 0 .01 0zM4.5 21a7.5 6 0 0 1 15 0",
  manual: "M12 6c-2-1.5-5-2-9-2v14c4 0 7 .5 9 2 2-1.5 5-2 9-2V4c-4 0-7 .5-9 2zM12 6v14",
  view: "M2 12c5-9 15-9 20 0-5 9-15 9-20 0zM12 9a3 3 0 1 0 .01 0z",
  sequence: "M10 4L8 20M16 4l-2 16M5 9h15M4 15h15",
  type: "M3 3h8l10 10-8 8L3 11zM7.5 7.5v.01",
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
