/** Messages to (`ExecUp`) and from (`ExecDown`) a command that runs in a container. */
export type ExecUp = { readonly type: "stdin"; readonly text: string } | { readonly type: "eof" }
export type ExecDown =
  | { readonly type: "out"; readonly text: string; readonly stderr?: true }
  | { readonly type: "exit"; readonly code: number }
  /** The command could not be started. */
  | { readonly type: "failed"; readonly message: string }

/** The Upgrade header of a two-way stream inside the simulation. `orrery serve` translates WebSocket and SPDY to it. */
export const streamProtocol = "stream.orrery"
