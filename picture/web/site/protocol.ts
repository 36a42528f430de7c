// What the page, the worker and internal/dev/site/wasm send to one another.

/** A file, or pasted text. `written` is in milliseconds since 1970. */
export interface Log { name: string; written: number; data: Uint8Array<ArrayBuffer> }

export interface Result { kind: "result"; page: string; screen: string; redacted: string }

export type Outcome = Result | { kind: "too-large" } | { kind: "error" | "unread" | "explanation"; text: string };

/** The text of an explanation is this as JSON. The types are those of internal/command/lookup. */
export interface Explanation { cards: Card[]; others?: string[] }
export interface Card { title: string; rows: Row[]; procedure?: Procedure; cause?: string }
export interface Row { label: string; text: string; run?: string[] }
export interface Procedure { title: string; notes: Row[]; steps: { text: string; warning?: string; run?: string }[] }

export type Reply = Outcome | { kind: "progress"; done: number; total: number };

/** The worker gets the program first, and then lists of logs. */
export type Request = WebAssembly.Module | Log[];
