/** @file Compares the digests that the nodes report for their recent checkpoints. */

/**
 * @typedef {object} Checkpoint
 * @property {number} index in the log
 * @property {Map<string, string>} digests by node, each as `results/content`
 * @property {boolean} differs whether two nodes disagree
 */

/**
 * @param {import("./cluster.js").Member[]} members
 * @returns {Checkpoint[]} the newest first
 */
export function checkpointsOf(members) {
  /** @type {Map<string, Map<string, string>>} */
  const byIndex = new Map();
  for (const { node, status } of members) {
    for (const [, index, digest] of (status?.["checkpoint.reports"] ?? "").matchAll(
      /(\d+)=(\S+)/g,
    )) {
      byIndex.set(index, (byIndex.get(index) ?? new Map()).set(node, digest));
    }
  }
  return [...byIndex]
    .map(([index, digests]) => ({
      index: Number(index),
      digests,
      differs: new Set(digests.values()).size > 1,
    }))
    .sort((a, b) => b.index - a.index);
}
