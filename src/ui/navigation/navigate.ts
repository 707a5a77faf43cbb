// What is open, and the only function that changes it.
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { assert } from "../../core/base/assert.ts"
import type { Destination } from "./destination.ts"
import type { Screen, SettledScreen } from "./screen.ts"
import { dismissUnlessWarning } from "../cluster/saving/notices.ts"

/** A window that covers the screen, and has an address of its own. */
export type Overlay = "quiz" | "grade"

/** A promise is a destination that is not known yet. Undefined withdraws the request. */
type NavigationRequest = Destination | Promise<Destination | undefined>

export interface NavigationState {
  readonly screen: Screen
  readonly overlay: Overlay | undefined
  /** The navigation in progress. */
  readonly pending: PendingNavigation | undefined
  /** How many requests wait to abort it until it is known that they are neither refused nor withdrawn. */
  readonly undecided: number
}

interface PendingNavigation {
  readonly request: NavigationRequest
  readonly controller: AbortController
}

/** What a route can do. Each function throws once a later navigation has begun. */
export interface RouteContext {
  readonly signal: AbortSignal
  /** Shows a screen until the route ends. */
  readonly show: (screen: Screen) => void
  readonly redirect: (destination: Destination) => Promise<SettledScreen>
  /** Returns to the screen that was open. If this navigation has aborted another, it opens what a new visit would. */
  readonly openPrevious: () => Promise<SettledScreen>
}

export interface Router {
  readonly open: (destination: Destination, context: RouteContext) => Promise<SettledScreen>
  /** For a destination that can be refused: finds that out without changing what is open, and says so if it is. */
  readonly isRefused?: (destination: Destination) => Promise<boolean> | undefined
  /** Reports the error of a route, and returns what to show instead. */
  readonly recover: (error: unknown, context: RouteContext) => Promise<SettledScreen>
}

export const navigation = createStore<NavigationState>()(() => ({
  screen: { type: "sandbox", status: "opening" },
  overlay: undefined,
  pending: undefined,
  undecided: 0,
}))

export const currentScreen = (): Screen => navigation.getState().screen

export const useScreen = <T>(select: (screen: Screen) => T): T => useStore(navigation, ({ screen }) => select(screen))

/** Whether a visit that names nothing has yet to find out what it opens. */
export const isChoosingFirstScreen = ({ screen, pending }: NavigationState): boolean =>
  screen === navigation.getInitialState().screen &&
  pending !== undefined &&
  "type" in pending.request &&
  pending.request.type === "default"

export function isNavigating(): boolean {
  const { pending, undecided } = navigation.getState()
  return pending !== undefined || undecided > 0
}

let router: Router | undefined

/** Each entry point brings its routes, so that features can navigate without importing each other. */
export function setRouter(routes: Router): void {
  router = routes
}

/** Requests are numbered, because an undecided one can be overtaken. */
let lastRequested = 0
let lastBegun = 0

/**
 * Opens a destination, and aborts the navigation in progress. Resolves to false if a later one aborts this one.
 * Opening or closing an overlay leaves the screen below it alone.
 *
 * An aborted navigation is never repeated, because it may have created a cluster or started an attempt. So a request
 * that can be refused or withdrawn, such as a link, aborts nothing until that is ruled out.
 */
export async function navigate(
  request: NavigationRequest | { readonly overlay: Overlay | undefined },
): Promise<boolean> {
  if ("overlay" in request) {
    navigation.setState(request)
    return true
  }
  assert(router, "the entry point has set a router")
  const routes = router
  const number = ++lastRequested
  const begin = (): Promise<boolean> => {
    lastBegun = number
    return follow(request, routes)
  }
  const deciding = isNavigating() ? isDropped(request, routes) : undefined
  if (!deciding) return begin()
  countUndecided(1)
  // The route meets the same error, and reports it.
  const goesAhead = !(await deciding.catch(() => false)) && number > lastBegun
  const opening = goesAhead && begin()
  countUndecided(-1)
  return opening
}

const countUndecided = (change: 1 | -1): void =>
  navigation.setState(({ undecided }) => ({ undecided: undecided + change }))

/** Whether a request is refused or withdrawn. Undefined for one that can be neither. */
const isDropped = (request: NavigationRequest, { isRefused }: Router): Promise<boolean> | undefined =>
  request instanceof Promise
    ? request.then((destination) => !destination || (isRefused?.(destination) ?? false))
    : isRefused?.(request)

async function follow(request: NavigationRequest, { open, recover }: Router): Promise<boolean> {
  const before = navigation.getState()
  const controller = new AbortController()
  const { signal } = controller
  const context: RouteContext = {
    signal,
    show(screen) {
      signal.throwIfAborted()
      navigation.setState({ screen })
    },
    async redirect(destination) {
      signal.throwIfAborted()
      return open(destination, context)
    },
    async openPrevious() {
      signal.throwIfAborted()
      // An aborted navigation may have replaced the cluster of the screen that it left.
      return before.pending || before.screen.status === "opening" ? open({ type: "default" }, context) : before.screen
    },
  }
  async function openRequest(): Promise<SettledScreen> {
    const destination = request instanceof Promise ? await request : request
    return destination ? context.redirect(destination) : context.openPrevious()
  }

  before.pending?.controller.abort()
  dismissUnlessWarning()
  navigation.setState({ pending: { request, controller }, overlay: undefined })
  try {
    const screen = await openRequest().catch((error: unknown) => {
      signal.throwIfAborted()
      return recover(error, context)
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
