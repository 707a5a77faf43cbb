import type { ClusterOrder, ClusterTheme, CommandResult, Enveloped, OrreryCluster } from "../worker/protocol/embed.ts"
import type { FrameRequest, RunBlock } from "../worker/protocol/embed-private.ts"
import type { SnapshotMessage } from "../worker/protocol/embed-snapshot.ts"
import * as words from "../messages/poster.ts"
import { loadExtension, resetEvent, type Extension } from "./extension.ts"
import { frameParameters } from "./frame-address.ts"
import { hostTheme, onHostTheme } from "./host-theme.ts"
import { readFrameEvent } from "./frame-events.ts"
import { drawing, style } from "./poster.ts"

/**
 * This script's element, whose URL locates the rest of the build. If the script was loaded as a module there is no
 * `currentScript`, so it is found by its file name.
 */
const script = document.currentScript ?? document.querySelector<HTMLElement>('script[src*="embed.js"]')
const home = new URL(script?.getAttribute("src") ?? "", document.baseURI)

/**
 * The height that the embedded iframe will request. The element starts with it, so that the host page does not shift
 * later.
 */
const heightOf = (cluster: HTMLElement): number =>
  cluster.matches("[experiment]")
    ? 558 // The height in experiment.css, and the border.
    : cluster.matches("[bare]")
      ? 360
      : cluster.offsetWidth < 560 || cluster.matches("[lesson],[scenario]")
        ? 680
        : 480

/**
 * A frame's script sends a message as soon as it starts. The element fails if there is none this long after it created
 * the frame, or after the frame's `load` event.
 */
const silenceAfterCreationMillis = 60_000
const silenceAfterLoadMillis = 2_000
/** A frame is unloaded once it has been more than half a screen out of sight for this long. */
const releaseMillis = 5_000
/** A figure that is almost in sight waits this long, so that it does not hold up the one that the reader sees. */
const preloadMillis = 1_000

function whenParsed(action: () => void): void {
  if (document.readyState === "loading") addEventListener("DOMContentLoaded", action)
  else action()
}

/**
 * The `<orrery-cluster>` element: a cluster in an iframe, with a placeholder drawing (the poster) in its place until it
 * is ready.
 */
class Cluster extends HTMLElement {
  static readonly observedAttributes = ["theme"]
  readonly #sheet = new CSSStyleSheet()
  #height = 480
  #theme: ClusterTheme = "system"
  /** The start button, or the status text that replaced it. */
  #label: HTMLElement | undefined
  #frame: HTMLIFrameElement | undefined
  /** Whether the frame is sandboxed. It then has no origin, and can use neither ES modules nor storage. */
  #sandboxed = false
  /** The parameters in the frame's URL. */
  #parameters: URLSearchParams | undefined
  #state: "loading" | "ready" | "failed" = "loading"
  #queue: (readonly [order: ClusterOrder | RunBlock, ports: MessagePort[]])[] = []
  readonly #pending = new Set<() => void>()
  #extension: Promise<Extension> | undefined
  /** The saved state of a frame that was unloaded. It is kept until the frame that restores it is ready. */
  #snapshot: unknown
  #isNear = true
  #silenceTimer = 0
  /** Set while an unloading is scheduled or waits for the frame's snapshot. */
  #releaseTimer = 0
  #connection = new AbortController()

  connectedCallback(): void {
    const { signal } = (this.#connection = new AbortController())
    for (const type of ["message", "securitypolicyviolation"]) addEventListener(type, this, { signal })
    onHostTheme(() => this.#updateTheme(), signal)
    if (!this.shadowRoot) this.#showPoster()
    this.#updateTheme()
    this.#observe("50%", (isNear) => {
      this.#isNear = isNear
      if (isNear && this.#snapshot) this.start()
      this.#scheduleRelease()
    })
    const load = this.getAttribute("load") ?? (this.matches("[loop],[experiment]") ? "visible" : "click")
    if (load === "eager") this.start()
    if (load === "visible") this.#observe("0px", (isVisible) => isVisible && this.start())
    if (load === "visible" && this.matches("[experiment]"))
      this.#observe("50%", () => setTimeout(() => this.#isNear && this.start(), preloadMillis))
    if (this.matches("[run],[shell],[dock],[persist],[bare],[label],[poster],[files],[url-map]"))
      this.#extend((extension) => extension.connect(signal))
  }

  /** Goes back to the "loading" state, because an iframe loads again when it is moved within its page. */
  disconnectedCallback(): void {
    this.#connection.abort()
    this.#forgetFrame(false)
  }

  attributeChangedCallback(): void {
    if (this.shadowRoot) this.#updateTheme()
  }

  start(): void {
    if (this.#frame) return
    // The element is not connected yet, so it cannot hold a frame.
    if (!this.shadowRoot) return this.setAttribute("load", "eager")
    this.#frame = document.createElement("iframe")
    this.#showStatus(words.starting)
    if (this.matches("[preview]"))
      this.#extend(
        (extension) => extension.loadPreview(),
        () => {},
      )
    this.#open(this.#frame).catch((error: unknown) => this.#fail(error))
  }

  reset(): void {
    this.dispatchEvent(new CustomEvent(resetEvent))
    this.#abandon()
    if (this.#state !== "failed" && !this.#snapshot) return this.#send({ type: "reset" })
    this.#unload(undefined)
    this.start()
  }

  seek(seconds: number): void {
    this.#send({ type: "seek", seconds })
  }

  apply(manifest: string): Promise<CommandResult> {
    return this.#request({ type: "apply", manifest })
  }

  get run(): (command: string) => Promise<CommandResult> {
    return (command) => this.#request({ type: "run", command })
  }

  /** React and Vue assign an attribute to the property of the same name, which would replace a plain method. */
  set run(selector: unknown) {
    if (typeof selector === "string") this.setAttribute("run", selector)
    else this.toggleAttribute("run", selector === true)
  }

  addRunButtons(selector = ""): void {
    const { signal } = this.#connection
    this.#extend((extension) => extension.addRunButtons(selector, signal))
  }

  /** Handles messages from this element's own frame, and Content Security Policy violations that block that frame. */
  handleEvent(event: MessageEvent<unknown> | SecurityPolicyViolationEvent): void {
    if ("blockedURI" in event) {
      if (this.#frame && event.effectiveDirective === "frame-src" && event.blockedURI.startsWith(home.origin))
        this.#explainBlock()
      return
    }
    const { source, origin, data, ports } = event
    if (source !== this.#frame?.contentWindow || origin !== (this.#sandboxed ? "null" : home.origin)) return
    clearTimeout(this.#silenceTimer)
    this.#frame.onload = null
    const request = Object(data) as FrameRequest
    const [port] = ports
    if (request.type === "snapshot/restore" && this.#snapshot) port?.postMessage(this.#snapshot)
    else if (port)
      this.#extend(
        (extension) => extension.answer(request, port),
        () => port.postMessage(undefined),
      )
    const frameEvent = readFrameEvent(data)
    if (!frameEvent) return
    const { type, detail } = frameEvent
    // Do not dispatch `ready` for a frame restored from a snapshot. The host page has already seen that event, and may
    // have acted on it.
    const isRestored = type === "ready" && this.#snapshot !== undefined
    if (type === "ready" || type === "failed") this.#settle(type)
    if (type === "resize") this.#restyle(Number(detail["height"]))
    if (!isRestored) this.dispatchEvent(new CustomEvent(type, { detail }))
  }

  #showPoster(): void {
    const root = this.attachShadow({ mode: "open" })
    root.adoptedStyleSheets = [this.#sheet]
    // Apply the styles twice, because the height depends on the width, which the element has only once it is styled.
    this.#restyle()
    this.#restyle(heightOf(this))
    this.#label = document.createElement("button")
    this.#label.onclick = () => this.start()
    this.#label.textContent = words.start
    root.append(drawing(), this.#label)
  }

  #restyle(height = this.#height): void {
    this.#height = height
    this.#sheet.replaceSync(style(height, this.#theme))
  }

  #updateTheme(): void {
    const theme = (this.getAttribute("theme") || hostTheme(this)) as ClusterTheme
    if (theme === this.#theme) return
    this.#theme = theme
    this.#restyle()
    if (this.#frame) this.#send({ type: "theme", theme })
  }

  #observe(rootMargin: string, listener: (isIntersecting: boolean) => unknown): void {
    const observer = new IntersectionObserver((entries) => listener(entries.at(-1)?.isIntersecting ?? false), {
      rootMargin,
    })
    observer.observe(this)
    this.#connection.signal.addEventListener("abort", () => observer.disconnect())
  }

  async #open(frame: HTMLIFrameElement): Promise<void> {
    // When restoring a snapshot, reuse the earlier parameters, so that files that were already fetched need no network.
    const parameters =
      (this.#snapshot ? this.#parameters : undefined) ??
      (await frameParameters(this, async (...file) => (await this.#loadExtension()).decode(...file)))
    if (frame !== this.#frame) return
    this.#parameters = parameters
    parameters.set("theme", this.#theme)
    if (this.#snapshot) parameters.set("restore", "1")
    this.#sandboxed = origin === "null" || this.hasAttribute("sandbox")
    if (this.#sandboxed) frame.setAttribute("sandbox", "allow-scripts allow-forms allow-downloads")
    frame.title = this.title || this.getAttribute("label") || words.title
    frame.allow = "clipboard-write"
    frame.referrerPolicy = "no-referrer"
    const page = this.getAttribute("experiment") ? "experiment" : this.#sandboxed ? "sandboxed" : "frame"
    const url = new URL(`${page}.html`, home)
    frame.src = `${url}#${parameters}`
    const failAfter = (millis: number): void => {
      clearTimeout(this.#silenceTimer)
      if (this.#state !== "failed")
        this.#silenceTimer = window.setTimeout(() => this.#fail(`${url} ${words.silent}`), millis)
    }
    failAfter(silenceAfterCreationMillis)
    frame.onload = () => failAfter(silenceAfterLoadMillis)
    this.shadowRoot?.append(frame)
  }

  /** Shows the frame, which is ready or explains its own failure. */
  #settle(state: "ready" | "failed"): void {
    this.#state = state
    this.#frame?.classList.add("on")
    this.#label?.remove()
    if (state === "failed") return this.#abandon()
    this.#snapshot = undefined
    for (const [order, ports] of this.#queue.splice(0)) this.#send(order, ports)
    this.#scheduleRelease()
  }

  /**
   * Schedules the unloading of a frame that stays out of sight, to free its memory. A command restarts the delay, and
   * scrolling back near the frame cancels it.
   */
  #scheduleRelease(): void {
    clearTimeout(this.#releaseTimer)
    this.#releaseTimer = 0
    if (this.#isNear || this.#state !== "ready") return
    const timer = (this.#releaseTimer = window.setTimeout(() => {
      const { port1, port2 } = new MessageChannel()
      port1.onmessage = ({ data }: MessageEvent<unknown>) => {
        port1.close()
        if (data && timer === this.#releaseTimer) this.#unload(data)
      }
      this.#post({ type: "snapshot/take" }, [port2])
    }, releaseMillis))
  }

  #unload(snapshot: unknown): void {
    this.#forgetFrame(!snapshot)
    this.#frame?.remove()
    this.#frame = undefined
    this.#queue = []
    this.#snapshot = snapshot
  }

  #forgetFrame(isReset: boolean): void {
    clearTimeout(this.#silenceTimer)
    this.#state = "loading"
    this.#abandon()
    if (this.#extension)
      this.#extend(
        (extension) => extension.release(isReset),
        () => {},
      )
  }

  /** Names the directive that the page must allow, and links to the cluster. */
  #explainBlock(): void {
    const link = document.createElement("a")
    link.href = this.#frame?.src ?? ""
    link.target = "_blank"
    link.textContent = words.tab
    this.#fail(`${words.blocked} frame-src ${home.origin}`, "")
    this.#label?.append(link)
  }

  #fail(problem: unknown, introduction: string = words.unread): void {
    const message = problem instanceof Error ? problem.message : String(problem)
    clearTimeout(this.#silenceTimer)
    this.#state = "failed"
    this.#abandon()
    this.#showStatus(introduction + message)
    this.#dispatchFailed(message)
  }

  #dispatchFailed(message: string): void {
    this.dispatchEvent(new CustomEvent("failed", { detail: { message } }))
  }

  /**
   * Calls the action once `embed-page.js` has loaded. If it does not load, the cluster runs without it, and an action
   * that has no fallback fires `failed`. The event waits until the page's scripts have had the chance to listen.
   */
  #extend(action: (extension: Extension) => void, fallback?: () => void): void {
    const report = ({ message }: Error): void => whenParsed(() => this.#dispatchFailed(message))
    this.#loadExtension().then(action, fallback ?? report)
  }

  #loadExtension(): Promise<Extension> {
    return (this.#extension ??= loadExtension(home, script?.nonce ?? "").then((extend) =>
      extend({ element: this as OrreryCluster, home, request: (order) => this.#request(order) }),
    ))
  }

  #request<Reply>(order: ClusterOrder | RunBlock): Promise<Reply> {
    const { port1, port2 } = new MessageChannel()
    const reply = new Promise<Reply>((resolve, reject) => {
      const settle = (data?: Reply): void => {
        this.#pending.delete(settle)
        if (data) resolve(data)
        else reject(new Error(words.abandoned))
      }
      port1.onmessage = ({ data }: MessageEvent<Reply>) => settle(data)
      this.#pending.add(settle)
    })
    // A caller that ignores the result must not get an unhandled rejection.
    reply.catch(() => {})
    this.start()
    this.#send(order, [port2])
    if (this.#state === "failed") this.#abandon()
    return reply
  }

  /** Rejects the calls that wait for a reply. */
  #abandon(): void {
    for (const settle of this.#pending) settle()
  }

  #showStatus(text: string): void {
    this.#label?.remove()
    this.#label = document.createElement("p")
    this.#label.role = "status"
    this.#label.textContent = text
    this.shadowRoot?.append(this.#label)
  }

  #send(request: ClusterOrder | RunBlock, ports: MessagePort[] = []): void {
    if (this.#state === "ready") this.#post(request, ports)
    else this.#queue.push([request, ports])
    // After a reset, queue later commands until the new cluster is ready.
    if (request.type === "reset") this.#state = "loading"
    if (this.#snapshot) this.start()
    this.#scheduleRelease()
  }

  #post(message: ClusterOrder | RunBlock | SnapshotMessage, ports: MessagePort[]): void {
    const enveloped: Enveloped<typeof message> = { orrery: 1, ...message }
    this.#frame?.contentWindow?.postMessage(enveloped, this.#sandboxed ? "*" : home.origin, ports)
  }
}

if (!customElements.get("orrery-cluster")) customElements.define("orrery-cluster", Cluster)

// `data-dock` on the script tag stands for an element, so that a site needs only that tag.
if (script?.hasAttribute("data-dock"))
  whenParsed(() => {
    if (document.querySelector("orrery-cluster[dock]")) return
    const cluster = document.createElement("orrery-cluster")
    for (const { name, value } of script.attributes)
      if (name.startsWith("data-")) cluster.setAttribute(name.slice(5), value)
    document.body.append(cluster)
  })
