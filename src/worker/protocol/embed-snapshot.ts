/**
 * Private messages between `<orrery-cluster>` and its frame, each with a port for the reply. They let the element
 * unload a frame that is far out of sight and load it again later.
 */
export type SnapshotMessage =
  /** To the frame. The reply is its state, which is opaque to the element, or undefined if it must stay loaded. */
  | { readonly type: "snapshot/take" }
  /** From a frame whose address has `restore`. The reply is the state of the frame before it. */
  | { readonly type: "snapshot/restore" }
