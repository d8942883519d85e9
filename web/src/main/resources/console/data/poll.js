/** @file Periodic refreshing. */

/**
 * Repeats a task with a pause between the runs. A hidden tab skips the task.
 * @param {() => Promise<void>} task
 * @param {number} pauseMillis
 * @param {AbortSignal} [signal] ends the repetition
 */
export async function poll(task, pauseMillis, signal) {
  while (!signal?.aborted) {
    if (!document.hidden) await task();
    await new Promise((resolve) => setTimeout(resolve, pauseMillis));
  }
}
