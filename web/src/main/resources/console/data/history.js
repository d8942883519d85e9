/** @file Stores the SQL editor's draft and history until the tab closes or the user logs out. */

const ENTRIES_MAX = 20;
const CHARACTERS_MAX = 50_000;

/** @param {string} sql */
export function mayContainPassword(sql) {
  return /password|\b(create|alter)\s+user\b/i.test(sql);
}

/** @param {string} sql */
function isStorable(sql) {
  return sql.length <= CHARACTERS_MAX && !mayContainPassword(sql);
}

/** @returns {string[]} the newest first */
export function loadHistory() {
  return JSON.parse(sessionStorage.getItem("history") ?? "[]");
}

/** @param {string} sql */
export function addToHistory(sql) {
  if (!isStorable(sql)) return;
  const entries = [...new Set([sql, ...loadHistory()])].slice(0, ENTRIES_MAX);
  sessionStorage.setItem("history", JSON.stringify(entries));
}

export function loadDraft() {
  return sessionStorage.getItem("draft");
}

/** @param {string} sql */
export function saveDraft(sql) {
  sessionStorage.setItem("draft", isStorable(sql) ? sql : "");
}
