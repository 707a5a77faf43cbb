// `embed.js` stays small, because every embedding page downloads it. What only some pages use is in `embed-page.js`,
// which it loads on demand. This file is the contract between the two.
import type { ClusterOrder, OrreryCluster } from "../worker/protocol/embed.ts"
import type { FrameRequest, RunBlock } from "../worker/protocol/embed-private.ts"
import type { Decode } from "./frame-address.ts"
import * as words from "../messages/poster.ts"

/** What the element offers to its extension. */
export interface ExtendedCluster {
  readonly element: OrreryCluster
  /** The URL of `embed.js`. */
  readonly home: URL
  /** Loads the cluster if necessary, and resolves to the frame's reply. */
  request<Reply>(order: ClusterOrder | RunBlock): Promise<Reply>
}

export interface Extension {
  readonly decode: Decode
  /** Applies the element's attributes to the page, until the signal aborts. */
  connect(signal: AbortSignal): void
  addRunButtons(selector: string, signal: AbortSignal): void
  /** Starts to download an experiment's preview while its frame loads. */
  loadPreview(): void
  answer(request: FrameRequest, port: MessagePort): void
  /** Called when the element's frame is gone. After a reset, its cluster must not be restored. */
  release(isReset: boolean): void
}

/** The element fires this at itself during `reset()`. A call would reach the extension only after that has returned. */
export const resetEvent = "orrery-reset"

export type Extend = (cluster: ExtendedCluster) => Extension

/** `embed-page.js` leaves its export on its own script element, so that it needs no global name. */
export type ExtensionScript = HTMLScriptElement & { readonly extend?: Extend }

interface TrustedTypes {
  createPolicy(name: string, rules: { createScriptURL(url: string): string }): { createScriptURL(url: string): string }
}

let loading: Promise<Extend> | undefined

/** Loads `embed-page.js` once. `nonce` is that of `embed.js`, for pages whose Content Security Policy needs one. */
export const loadExtension = (home: URL, nonce: string): Promise<Extend> =>
  (loading ??= new Promise<Extend>((resolve, reject) => {
    const url = new URL("embed-page.js", home).href
    const { trustedTypes } = window as { readonly trustedTypes?: TrustedTypes }
    const script: ExtensionScript = document.createElement("script")
    script.nonce = nonce
    script.onload = script.onerror = () => (script.extend ? resolve(script.extend) : reject(new Error(url)))
    try {
      script.src = trustedTypes?.createPolicy("orrery", { createScriptURL: () => url }).createScriptURL(url) ?? url
    } catch {
      // The page allows only other policies, and may still accept a plain string.
      script.src = url
    }
    document.head.append(script)
  }).catch((error: unknown) => {
    console.error("Orrery: embed-page.js did not load.", error)
    throw new Error(`${new URL("embed-page.js", home)} ${words.notLoaded}`)
  }))
