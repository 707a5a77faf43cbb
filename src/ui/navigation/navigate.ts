// What is open, and the only function that changes it.
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { assert } from "../../core/base/assert.ts"
import type { Destination } from "./destination.ts"
import type { Screen, SettledScreen } from "./screen.ts"
import { dismissUnlessWarning } from "../cluster/saving/notices.ts"

/** A window that covers the screen, and has an address of its own. */
export type Overlay = "quiz" | "grade"

/** A destination that is not known yet. It takes its turn when it is requested. Undefined withdraws the request. */
type LaterDestination = Promise<Destination | undefined>

/** `openPrevious` can repeat a request. It then calls a function again, but reuses a promise. */
type NavigationRequest = Destination | LaterDestination | (() => LaterDestination)

export interface NavigationState {
  readonly screen: Screen
  readonly overlay: Overlay | undefined
  /** The navigation in progress. */
  readonly pending: PendingNavigation | undefined
}

interface PendingNavigation {
  readonly request: NavigationRequest
  readonly controller: AbortController
  /** What the user asked for before: a navigation that this one aborted, or the screen that had opened. */
  readonly previous: PendingNavigation | Screen
}

/** What a route can do. Each function throws once a later navigation has begun. */
export interface RouteContext {
  readonly signal: AbortSignal
  /** Shows a screen until the route ends. */
  readonly show: (screen: Screen) => void
  readonly redirect: (destination: Destination) => Promise<SettledScreen>
  /** Opens what the user asked for before, as if this request had not been made. */
  readonly openPrevious: () => Promise<SettledScreen>
}

export interface Router {
  readonly open: (destination: Destination, context: RouteContext) => Promise<SettledScreen>
  /** Reports the error of a route, and returns what to show instead. */
  readonly recover: (error: unknown, context: RouteContext) => Promise<SettledScreen>
}

export const navigation = createStore<NavigationState>()(() => ({
  screen: { type: "sandbox", status: "opening" },
  overlay: undefined,
  pending: undefined,
}))

export const currentScreen = (): Screen => navigation.getState().screen

export const useScreen = <T>(select: (screen: Screen) => T): T => useStore(navigation, ({ screen }) => select(screen))

export const isNavigating = (): boolean => navigation.getState().pending !== undefined

let router: Router | undefined

/** Each entry point brings its routes, so that features can navigate without importing each other. */
export function setRouter(routes: Router): void {
  router = routes
}

/**
 * Opens a destination, and aborts the navigation in progress. Resolves to false if a later one aborts this one.
 * Opening or closing an overlay leaves the screen below it alone.
 */
export async function navigate(
  request: NavigationRequest | { readonly overlay: Overlay | undefined },
): Promise<boolean> {
  if ("overlay" in request) {
    navigation.setState(request)
    return true
  }
  assert(router, "the entry point has set a router")
  const { open, recover } = router
  const before = navigation.getState()
  const pending = { request, controller: new AbortController(), previous: before.pending ?? before.screen }
  const { signal } = pending.controller

  const contextAfter = (previous: PendingNavigation["previous"]): RouteContext => ({
    signal,
    show(screen) {
      signal.throwIfAborted()
      navigation.setState({ screen })
    },
    redirect: (destination) => follow(destination, previous),
    openPrevious: () => returnTo(previous),
  })
  async function follow(to: NavigationRequest, previous: PendingNavigation["previous"]): Promise<SettledScreen> {
    const requested = typeof to === "function" ? to() : to
    const destination = requested instanceof Promise ? await requested : requested
    signal.throwIfAborted()
    return destination ? open(destination, contextAfter(previous)) : returnTo(previous)
  }
  async function returnTo(previous: PendingNavigation["previous"]): Promise<SettledScreen> {
    signal.throwIfAborted()
    if ("request" in previous) return follow(previous.request, previous.previous)
    // Only a page that has just loaded is opening without a request.
    return previous.status === "opening" ? follow({ type: "default" }, previous) : previous
  }

  before.pending?.controller.abort()
  dismissUnlessWarning()
  navigation.setState({ pending, overlay: undefined })
  try {
    const screen = await follow(request, pending.previous).catch((error: unknown) => {
      signal.throwIfAborted()
      return recover(error, contextAfter(pending.previous))
    })
    signal.throwIfAborted()
    navigation.setState({ screen, pending: undefined })
    return true
  } catch (error) {
    if (signal.aborted) return false
    navigation.setState({ pending: undefined })
    throw error
  }
}
