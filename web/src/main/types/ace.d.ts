// Ace is a classic script, which defines a global variable.
declare const ace: typeof import("ace-builds");
