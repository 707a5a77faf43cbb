/**
 * The attributes, methods and events of `<orrery-cluster>`, and the messages between its frame and the host page. Every
 * message carries `orrery: 1`, the protocol version. Messages with another version, or from an unexpected window or
 * origin, are ignored.
 * This file is published unchanged as `embed.d.ts`, so it contains only types.
 */

/**
 * The element's attributes. A boolean attribute is true when it is present. Only `theme` can change after the element
 * has loaded. On the script tag, `data-dock` creates an element, and each `data-NAME` sets its attribute NAME.
 */
export interface ClusterAttributes {
  /** YAML to apply at the start, or its URL. */
  readonly manifest?: string
  /** A lesson's ID, or the URL of its file or zip. */
  readonly lesson?: string
  /** A drill's name, a scenario's YAML, or the URL of its file or zip. */
  readonly scenario?: string
  /** An experiment's YAML, or the URL of its file. The embed then shows its settings and runs instead of a cluster. */
  readonly experiment?: string
  /** The file that `orrery experiment preview` wrote, relative to the experiment's own. */
  readonly preview?: string
  /** A link created with Share. */
  readonly link?: string
  /** The URL of a recording. */
  readonly recording?: string
  /** Plays `link` or `recording` in a loop, and shows only the diagram. */
  readonly loop?: boolean
  readonly seed?: number
  readonly profile?: number
  /** The number of worker nodes of a new cluster. */
  readonly nodes?: number
  readonly load?: "click" | "visible" | "eager"
  readonly sandbox?: boolean
  readonly theme?: ClusterTheme
  readonly lang?: string
  /** The tabs below the diagram, separated by spaces, or `none`. */
  readonly panes?: string
  /** An address to open in the Browser pane. */
  readonly browser?: string
  readonly "auto-refresh"?: boolean

  readonly view?: ClusterView
  /** The parts of the diagram to draw, separated by spaces. */
  readonly show?: string
  /** The facts that cards carry, separated by spaces. */
  readonly facts?: string
  readonly messages?: string
  readonly wording?: string
  readonly causes?: string
  /** Whether a strip of the History view is drawn under the diagram. With `auto`, it appears when requests fail. */
  readonly history?: "auto" | "shown" | "hidden"
  readonly exclude?: string
  readonly include?: string
  readonly camera?: string
  /** The tab of the Metrics view: `workloads`, `query`, `targets` or `alerts`. */
  readonly metrics?: string
  /** The workload that the Metrics view shows, as `NAMESPACE/NAME`. */
  readonly workload?: string
  /** The PromQL query that the Metrics view shows. */
  readonly query?: string
  /** One `CARD: text` on each line. */
  readonly callouts?: string
  /**
   * Shows only the diagram. The element's children appear below it, and a `<button>` among them acts on the cluster if
   * it has `data-run="COMMAND"`, `data-apply="YAML"` or `data-reset`.
   */
  readonly bare?: boolean
  /** What the cluster shows. It is the placeholder's caption and the frame's accessible name. */
  readonly label?: string
  /** The URL of an image for the placeholder, such as an exported diagram. */
  readonly poster?: string

  /** Adds Run buttons to the page's manifests: to all, or to those within the elements that this selector matches. */
  readonly run?: boolean | string
  /** Adds Run buttons to shell blocks too. `inline` also adds them to kubectl commands within sentences. */
  readonly shell?: boolean | "inline"
  /** Fixes the cluster to an edge of the window. Without a value, the width of the window decides which. */
  readonly dock?: boolean | "right" | "bottom"
  /** Carries the cluster to the site's next page in this browser tab. Pages with the same value share a cluster. */
  readonly persist?: boolean | string
  /** Files for the terminal's home directory, separated by white space. Each is `URL` or `PATH=URL`. */
  readonly files?: string
  /** The URLs that commands may download, separated by white space. Each is `PREFIX=YOUR-PREFIX`. */
  readonly "url-map"?: string
}

/** The outcome of `run()` or `apply()`. A command that fails is a result too, with an exit code other than 0. */
export interface CommandResult {
  readonly stdout: string
  readonly stderr: string
  readonly exitCode: number
}

/**
 * A message from the cluster to the host page. The element dispatches it as an event of the same name, with these
 * fields as its `detail`.
 */
export type ClusterNews =
  /** The cluster is running and accepts commands. */
  | { readonly type: "ready"; readonly seed: number }
  /** The reader answered a prediction question in a lesson. */
  | { readonly type: "predicted"; readonly lesson: string; readonly prediction: string; readonly guess: string }
  /** A goal was checked, reached or missed. `lesson` is the name of the lesson or scenario. */
  | { readonly type: "check"; readonly lesson: string; readonly goal: string; readonly passed: boolean }
  /** The lesson or scenario ended with all its goals reached. */
  | { readonly type: "passed"; readonly lesson: string }
  /** The lesson or scenario ended, passed or not. A lesson has one point for each task. */
  | {
      readonly type: "finished"
      readonly lesson: string
      readonly passed: boolean
      readonly points: number
      readonly pointsMax: number
    }
  /** A command from `run()`, `apply()` or a Run button has ended. */
  | ({ readonly type: "result"; readonly command: string } & CommandResult)
  /** The simulation stopped because of a bug in Orrery, or could not start. The reader is offered a restart. */
  | { readonly type: "failed"; readonly message: string }
  /** The cluster's preferred height in pixels at the current width. */
  | { readonly type: "resize"; readonly height: number }

/** The element's events by name, as `addEventListener` receives them. */
export type ClusterEventMap = {
  readonly [News in ClusterNews as News["type"]]: CustomEvent<Omit<News, "type">>
}

/**
 * A command from the host page to the cluster. Send `apply` or `run` with a `MessagePort` to receive its
 * {@link CommandResult} there, or `undefined` if the cluster was reset or failed first.
 */
export type ClusterOrder =
  | { readonly type: "theme"; readonly theme: ClusterTheme }
  /** Restarts the cluster from the element's configuration. */
  | { readonly type: "reset" }
  /** Moves to a simulated time, in seconds since the cluster started, and pauses. */
  | { readonly type: "seek"; readonly seconds: number }
  /** Applies a manifest like `kubectl apply -f -`, and follows its effects. */
  | { readonly type: "apply"; readonly manifest: string }
  /** Runs a command line or script in the terminal. */
  | { readonly type: "run"; readonly command: string }

export type ClusterTheme = "system" | "light" | "dark"

/** The values of the `view` attribute: the diagram view that the cluster opens with. */
export type ClusterView =
  | "cluster"
  | "application"
  | "pod"
  | "control-plane"
  | "history"
  | "sequence"
  | "network"
  | "path"
  | "metrics"

/** A message as it is sent with `window.postMessage`. */
export type Enveloped<Message> = Message & { readonly orrery: 1 }

/** The `<orrery-cluster>` element. Calls made before it is ready are queued. */
export interface OrreryCluster extends HTMLElement {
  /** Loads the cluster now, regardless of the `load` attribute. */
  start(): void
  reset(): void
  seek(seconds: number): void
  /**
   * Applies a manifest, and loads the cluster first if necessary. Rejects if the cluster is reset, removed or fails
   * first.
   */
  apply(manifest: string): Promise<CommandResult>
  /** Runs a command line or script in the terminal, in turn with earlier calls. Loads and rejects like `apply`. */
  run(command: string): Promise<CommandResult>
  /** Adds Run buttons to the code blocks on the page, or only within elements that match the selector. */
  addRunButtons(selector?: string): void

  addEventListener<Type extends keyof EventMap>(
    type: Type,
    listener: (this: OrreryCluster, event: EventMap[Type]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void
  addEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject,
    options?: boolean | AddEventListenerOptions,
  ): void
  removeEventListener<Type extends keyof EventMap>(
    type: Type,
    listener: (this: OrreryCluster, event: EventMap[Type]) => unknown,
    options?: boolean | EventListenerOptions,
  ): void
  removeEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject,
    options?: boolean | EventListenerOptions,
  ): void
}

type EventMap = ClusterEventMap & Omit<HTMLElementEventMap, keyof ClusterEventMap>

declare global {
  interface HTMLElementTagNameMap {
    "orrery-cluster": OrreryCluster
  }
}
