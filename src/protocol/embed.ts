/**
 * What an embedded cluster and the page around it say to each other. Every message carries `orrery: 1`, the version of this protocol; a
 * message of another version, or from another window or origin than the one that is expected, is passed over.
 *
 * This file is published as it is, as `embed.d.ts`: it holds types alone.
 */

/** What the cluster tells the page around it. The element hands it on as an event of the same name, with these fields as its `detail`. */
export type ClusterNews =
  /** The cluster beats, and hears what it is told. */
  | { readonly type: "ready"; readonly seed: number }
  /** The reader guessed, in a lesson, what will happen. */
  | { readonly type: "predicted"; readonly lesson: string; readonly prediction: string; readonly guess: string }
  /** A goal of a lesson or a scenario was asked about, or was reached or missed; `lesson` is the name of either. */
  | { readonly type: "check"; readonly lesson: string; readonly goal: string; readonly passed: boolean }
  /** The lesson or scenario is at its end, with all its goals reached. */
  | { readonly type: "passed"; readonly lesson: string }
  /** The lesson or scenario ended, passed or not. A lesson has one point for each task. */
  | {
      readonly type: "finished"
      readonly lesson: string
      readonly passed: boolean
      readonly points: number
      readonly pointsMax: number
    }
  /** The simulation has stopped by a mistake of ours, or could not begin: the reader is offered to begin anew. */
  | { readonly type: "failed"; readonly message: string }
  /** The cluster would like to be so high, in pixels, to show all that it has at its present width. */
  | { readonly type: "resize"; readonly height: number }

/** What the page around it may tell the cluster. */
export type ClusterOrder =
  | { readonly type: "theme"; readonly theme: ClusterTheme }
  /** Begins anew, as the element says. */
  | { readonly type: "reset" }
  /** Shows another moment, in seconds of the cluster's time since its beginning, and stops there. */
  | { readonly type: "seek"; readonly seconds: number }
  /** Applies a manifest as `kubectl apply -f -` does, and follows what comes of it. */
  | { readonly type: "apply"; readonly manifest: string }

export type ClusterTheme = "system" | "light" | "dark"

/** The values of the `view` attribute: the diagram view that the cluster opens with. */
export type ClusterView = "cluster" | "application" | "pod" | "control-plane" | "sequence" | "network"

/** How a message travels, with `window.postMessage`. */
export type Enveloped<Message> = Message & { readonly orrery: 1 }

/** `<orrery-cluster>`. What is asked of it before it is ready is done when it is. */
export interface OrreryCluster extends HTMLElement {
  /** Loads the cluster now, whatever `load` says. */
  start(): void
  reset(): void
  seek(seconds: number): void
  /** Applies a manifest, and loads the cluster first if necessary. */
  apply(manifest: string): void
  /** Adds a Run button to each manifest in a `<pre>` on the page, or only within elements that match the selector. */
  addRunButtons(selector?: string): void
}

declare global {
  interface HTMLElementTagNameMap {
    "orrery-cluster": OrreryCluster
  }
}
