// The entry point of `embed-page.js`: everything that an embed does on its host page, besides showing its frame.
import { authorText } from "../../core/base/author-text.ts"
import { downloadBeside, type Download } from "../../worker/protocol/embed-files.ts"
import type { FrameRequest } from "../../worker/protocol/embed-private.ts"
import { hostPage as words } from "../../messages/embedded.ts"
import type { Extend, ExtendedCluster, Extension } from "../extension.ts"
import { sourceOf } from "../frame-address.ts"
import { Carried } from "./carry.ts"
import { Dock, type DockState } from "./dock/dock.ts"
import { revealInText } from "./dock/reveal-in-text.ts"
import { addAuthorButtons } from "./figure.ts"
import { downloadListed, downloadMapped, downloadPreview, invalidMapping } from "./host-files.ts"
import { showPlaceholder } from "./placeholder.ts"
import { addRunButtons, clearStatuses } from "./buttons/run-buttons.ts"
import { leaseEngine, type Lease } from "./shared-engine.ts"
import { sourceOfLink } from "../../worker/protocol/embed-link.ts"

class PageExtension implements Extension {
  readonly decode = authorText
  readonly #cluster: ExtendedCluster
  readonly #carried: Carried | undefined
  #dock: Dock | undefined
  #lease: Lease | undefined
  #preview: Promise<Download> | undefined

  constructor(cluster: ExtendedCluster) {
    const name = cluster.element.getAttribute("persist")
    this.#cluster = cluster
    this.#carried = name === null ? undefined : new Carried(name)
  }

  connect(signal: AbortSignal): void {
    if (signal.aborted) return
    const { element } = this.#cluster
    const side = element.getAttribute("dock")
    if (element.matches("[bare], [label], [poster], [dock]")) showPlaceholder(element, signal)
    if (element.hasAttribute("bare")) addAuthorButtons(this.#cluster, signal)
    if (side !== null) this.#addDock(side, signal)
    if (this.#carried && this.#isCluster) this.#continueCarried(this.#carried, signal)
    if (element.matches("[run], [shell]")) this.addRunButtons(element.getAttribute("run") ?? "", signal)
  }

  addRunButtons(selector: string, signal: AbortSignal): void {
    const { element } = this.#cluster
    if (!isSelector(selector || "body"))
      return void element.dispatchEvent(
        new CustomEvent("failed", { detail: { message: words.invalidSelector(selector) } }),
      )
    const reveal = (code: Element, button: Element): void => {
      if (element.hasAttribute("data-docked")) this.#dock?.open(code)
      else this.#dock = revealInText(element, signal)
      // The dock's scroll padding makes this move a button that the dock has just covered.
      if (element.dataset["docked"] === "bottom") button.scrollIntoView({ block: "nearest", behavior: "instant" })
    }
    let path = location.pathname
    const onRead = (): void => {
      if (path === location.pathname) return
      path = location.pathname
      if (element.hasAttribute("data-docked")) this.#dock?.arrange()
    }
    // After a reset, earlier runs no longer count.
    element.addEventListener("ready", () => clearStatuses(), { signal })
    addRunButtons({ cluster: this.#cluster, selector, reveal, onRead }, signal)
  }

  loadPreview(): void {
    const { element } = this.#cluster
    this.#preview = downloadPreview(element.getAttribute("preview"), sourceOf(element))
  }

  answer(request: FrameRequest, port: MessagePort): void {
    void this.#replyTo(request).then((reply) => port.postMessage(reply, reply instanceof MessagePort ? [reply] : []))
  }

  release(isReset: boolean): void {
    this.#lease?.release()
    this.#lease = undefined
    if (isReset && this.#isCluster) this.#carried?.forgetCluster()
  }

  /** An experiment must leave alone the cluster that other embeds carry under the same name. */
  get #isCluster(): boolean {
    return !this.#cluster.element.hasAttribute("experiment")
  }

  #addDock(side: string, signal: AbortSignal): void {
    const { element } = this.#cluster
    const onChange = (state: DockState): void => {
      this.#carried?.saveDock(state)
      if (state.isOpen) element.start()
    }
    const dock = (this.#dock = new Dock(element, side, this.#carried?.loadDock() ?? {}, onChange, signal))
    followBody(element, signal)
    // A script may start the cluster too.
    element.addEventListener("ready", () => dock.openAtFirst(), { signal })
    if (this.#carried?.hasCluster || element.matches("[load=eager], [load=visible]")) dock.openAtFirst()
    if (dock.isOpen) element.start()
  }

  #continueCarried(carried: Carried, signal: AbortSignal): void {
    const { element } = this.#cluster
    if (carried.hasCluster && !element.hasAttribute("data-collapsed")) element.start()
    element.addEventListener("failed", () => carried.forgetCluster(), { signal })
    // Inserting the element again loads its frame again.
    const reload = (): unknown => element.parentNode?.insertBefore(element, element.nextSibling)
    addEventListener("pageshow", ({ persisted }) => persisted && carried.isOutdated && reload(), { signal })
  }

  async #replyTo(request: FrameRequest): Promise<unknown> {
    const { element, home } = this.#cluster
    switch (request.type) {
      case "file":
        return downloadBeside(
          sourceOf(element) || (sourceOfLink(element.getAttribute("link") ?? "") ?? ""),
          String(request.url),
        )
      case "preview":
        return this.#preview
      case "choices/restore":
        return this.#carried?.loadChoices(request.experiment)
      case "choices/keep":
        return this.#carried?.saveChoices(request.experiment, request.choices)
      case "download": {
        const map = element.getAttribute("url-map") ?? ""
        const invalid = invalidMapping(map)
        return invalid === undefined ? downloadMapped(map, String(request.url)) : { error: words.notAPair(invalid) }
      }
      case "files":
        return downloadListed(element.getAttribute("files") ?? "")
      case "snapshot/restore":
        return this.#carried?.loadCluster()
      case "snapshot/keep":
        return this.#carried?.saveCluster(request.snapshot)
      case "engine": {
        const earlier = this.#lease
        this.#lease = leaseEngine(home)
        earlier?.release()
        return this.#lease.port
      }
      case "engine/hung":
        return this.#lease?.terminate()
      case "inserted/gone":
        return clearStatuses("inserted")
      default:
        return undefined
    }
  }
}

/** Some sites replace the body when they navigate, without running the script tag again. */
function followBody(element: HTMLElement, signal: AbortSignal): void {
  const { body } = document
  const move = (): void => {
    const wasLeftBehind = element.parentElement === body && !body.isConnected
    if (wasLeftBehind && !document.querySelector("orrery-cluster[dock]")) document.body.append(element)
  }
  signal.addEventListener("abort", () => setTimeout(move))
}

function isSelector(selector: string): boolean {
  try {
    document.documentElement.matches(selector)
    return true
  } catch {
    return false
  }
}

const extend: Extend = (cluster) => new PageExtension(cluster)
if (document.currentScript) Object.assign(document.currentScript, { extend })
