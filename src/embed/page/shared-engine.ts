// Most of an embed's memory is its engine worker's code and heap, so the embeds of a page share one worker. A hidden
// frame owns it, because any embed may be unloaded before the others.
import type { GuestMessage } from "../../worker/protocol/embed-private.ts"

interface Owner {
  readonly frame: HTMLIFrameElement
  readonly origin: string
  readonly isReady: Promise<boolean>
  readonly guests: Set<number>
}

/** One embed's use of the shared worker. */
export interface Lease {
  /** Undefined if the worker did not start. The embed then starts one of its own. */
  readonly port: Promise<MessagePort | undefined>
  release(): void
  /** Ends the worker for all embeds. Each then notices, and continues in a worker of its own. */
  terminate(): void
}

const timeoutMillis = 30_000

let current: Owner | undefined
let lastGuest = 0

export function leaseEngine(home: URL): Lease {
  const owner = (current = current?.frame.isConnected ? current : openOwner(home))
  const guest = ++lastGuest
  const post = (type: GuestMessage["type"], ports: MessagePort[] = []): void => {
    owner.frame.contentWindow?.postMessage({ type, guest } satisfies GuestMessage, owner.origin, ports)
  }
  owner.guests.add(guest)
  return {
    port: owner.isReady.then((isReady) => {
      if (!isReady || !owner.guests.has(guest)) return undefined
      const { port1, port2 } = new MessageChannel()
      post("guest/open", [port1])
      return port2
    }),
    release() {
      owner.guests.delete(guest)
      if (owner.guests.size === 0) owner.frame.remove()
      else void owner.isReady.then(() => post("guest/close"))
    },
    terminate: () => owner.frame.remove(),
  }
}

function openOwner(home: URL): Owner {
  const frame = document.createElement("iframe")
  frame.style.display = "none"
  frame.referrerPolicy = "no-referrer"
  frame.src = `${new URL("frame.html", home).href}#${new URLSearchParams({ host: origin, "own-engine": "" })}`
  const waiting = new AbortController()
  const isReady = new Promise<boolean>((resolve) => {
    setTimeout(resolve, timeoutMillis, false)
    const listener = ({ source, data }: MessageEvent<unknown>): void => {
      if (source === frame.contentWindow && typeof data === "boolean") resolve(data)
    }
    addEventListener("message", listener, { signal: waiting.signal })
  })
  void isReady.then((isStarted) => {
    waiting.abort()
    if (!isStarted) frame.remove()
  })
  // Some sites replace the body when they navigate.
  document.documentElement.append(frame)
  return { frame, origin: home.origin, isReady, guests: new Set() }
}
