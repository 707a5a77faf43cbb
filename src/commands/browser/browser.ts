// The browser on the learner's laptop: one tab, with its history, cookies and cache.
import { networkOf, parseAddress, parseCidr } from "../../core/base/cidr.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import { plus, seconds } from "../../core/base/time.ts"
import { hostOf, normalizeUrl } from "../../core/base/url.ts"
import { noteFlow } from "../../machine/net/conntrack.ts"
import { retryOpen } from "../../machine/net/exchange.ts"
import { drop, noFlows, resume, start, type FlowDriver, type Flows } from "../../core/sim/flows.ts"
import type { Context, Program } from "../../core/sim/types.ts"
import type { Effect } from "../../machine/terminal/effects.ts"
import { asksForAaaa } from "../../machine/net/address-families.ts"
import { resultOf, sendNetworkRequest } from "../../machine/terminal/network/driver.ts"
import type { NetworkEffect } from "../../machine/terminal/network/effects.ts"
import {
  browserLimits,
  emptyTab,
  hasFailed,
  type BrowserInput,
  type BrowserTab,
  type Resource,
  type Visit,
} from "./contract.ts"
import type { Cookie } from "../../machine/terminal/network/cookies.ts"
import { isBrowserInput } from "./inputs.ts"
import { load, type Load, type Loaded } from "./load.ts"

declare module "../../core/sim/types.ts" {
  interface Messages {
    browser: { readonly type: "browser/refresh" }
  }
}

export interface BrowserState {
  /** The address ranges that the laptop reaches through its tunnel. */
  readonly tunnelled: readonly string[]
  readonly flows: Flows
  tab: BrowserTab
  history: readonly string[]
  /** The index of the current address in `history`. */
  position: number
  cookies: readonly Cookie[]
  acceptedHosts: readonly string[]
  cache: readonly Resource[]
  /** The outcomes of the visits since the browser last turned to another server. */
  tally: { readonly served: number; readonly lost: number }
  /** The number of the latest load, and of the latest request. A response to an earlier request is ignored. */
  loads: number
  requests: number
}

const historyMax = 50
const refreshInterval = seconds(1)
const none: readonly never[] = Object.freeze([])
const noVisits = Object.freeze({ served: 0, lost: 0 })

export const browser: Program<BrowserState, Pick<BrowserState, "tunnelled">> = {
  name: "browser",
  start: (_, config) => ({
    tunnelled: deepFreeze(config.tunnelled),
    flows: noFlows(),
    tab: emptyTab,
    history: none,
    position: -1,
    cookies: none,
    acceptedHosts: none,
    cache: none,
    tally: noVisits,
    loads: 0,
    requests: 0,
  }),
  handle(state, body, context) {
    if (isBrowserInput(body)) {
      if ("by" in body) show(state, { launchedAt: context.now })
      return onInput(state, context, body)
    }
    if (body.type === "browser/refresh") return refresh(state, context)
    if (body.type === "exchange/again" && body.ask.tag === String(state.requests)) return void retryOpen(context, body)
    const received = resultOf(body)
    if (received?.passed !== undefined)
      noteFlow(context, received.passed, body.type === "exchange/failed" ? "refused" : "over")
    if (received?.id !== state.requests) return
    forgetRequest(state, context)
    resume(driver, state, context, currentFlow(state), received.result)
  },
}

const currentFlow = ({ flows }: BrowserState): number => flows.next - 1

function forgetRequest(state: BrowserState, context: Context): void {
  state.requests++
  context.cancel("request")
}

function show(state: BrowserState, change: Partial<BrowserTab>): void {
  const { history, position } = state
  const canGoForward = position < history.length - 1
  state.tab = deepFreeze({ ...state.tab, ...change, canGoBack: position > 0, canGoForward })
}

function onInput(state: BrowserState, context: Context, input: BrowserInput): void {
  if (input.type === "browser/auto-refresh") {
    show(state, { autoRefresh: input.on })
    return input.on ? refresh(state, context) : context.cancel("refresh")
  }
  const current = state.history[state.position]
  if (input.type === "browser/open") {
    const url = normalizeUrl(input.url)
    if (url === undefined) return
    if (url !== current) {
      state.history = Object.freeze([...state.history.slice(0, state.position + 1), url].slice(-historyMax))
      state.position = state.history.length - 1
    }
    return navigate(state, context, input.text)
  }
  if (input.type === "browser/back") state.position = Math.min(state.position, Math.max(0, state.position - 1))
  else if (input.type === "browser/forward") state.position = Math.min(state.history.length - 1, state.position + 1)
  else if (input.type === "browser/clear") state.cookies = state.acceptedHosts = state.cache = none
  else if (input.type === "browser/proceed")
    state.acceptedHosts = Object.freeze([...state.acceptedHosts, hostOf(current ?? "")].slice(-historyMax))
  navigate(state, context)
}

/** Loads the current address at the user's request, and abandons any load in progress. */
function navigate(state: BrowserState, context: Context, form?: string): void {
  show(state, { loading: state.history[state.position] })
  drop(driver, state, context, currentFlow(state))
  forgetRequest(state, context)
  startLoad(state, context, browserLimits.timeoutSeconds, form)
}

function refresh(state: BrowserState, context: Context): void {
  context.backgroundTimer("refresh", plus(context.now, refreshInterval), { type: "browser/refresh" })
  if (state.flows.running.size === 0) startLoad(state, context, browserLimits.refreshTimeoutSeconds)
}

function startLoad(state: BrowserState, context: Context, timeoutSeconds: number, form?: string): void {
  const { cookies, acceptedHosts, cache } = state
  const url = state.history[state.position]
  if (url === undefined) return
  const requested: Load = { number: ++state.loads, url, form, timeoutSeconds, cookies, acceptedHosts, cache }
  start(driver, state, context, "load", requested)
}

function isInRange(address: string, range: string): boolean {
  const [parsed, cidr] = [parseAddress(address), parseCidr(range)]
  return (
    parsed !== undefined && cidr !== undefined && networkOf({ ...cidr, address: parsed.value }).address === cidr.address
  )
}

function count(state: BrowserState, visit: Visit): void {
  const serverOf = (url = ""): string => url.split("/", 3).join("/")
  const { served, lost } = serverOf(state.tab.page?.visit.url) === serverOf(visit.url) ? state.tally : noVisits
  state.tally = Object.freeze(hasFailed(visit) ? { served, lost: lost + 1 } : { served: served + 1, lost })
}

function finish(state: BrowserState, context: Context, { page, cookies }: Loaded): void {
  count(state, page.visit)
  const fresh = page.resources.filter(({ freshUntil, result }) => result === 200 && freshUntil > context.now)
  const others = state.cache.filter(({ url }) => !fresh.some((each) => each.url === url))
  state.cache = deepFreeze([...others, ...fresh].slice(-browserLimits.resources))
  state.cookies = deepFreeze(cookies)
  state.history = Object.freeze(state.history.with(state.position, page.visit.url))
  show(state, {
    page: { ...page, isTunnelled: state.tunnelled.some((range) => isInRange(page.address, range)) },
    loading: undefined,
    ...(state.tab.loading !== undefined && { requestedVisit: page.visit.number }),
    visits: [...state.tab.visits, page.visit].slice(-browserLimits.visits),
  })
}

const driver: FlowDriver<Effect | NetworkEffect, BrowserState> = {
  bodies: { load },
  resultsMax: 5_000,
  flows: ({ flows }) => flows,
  request(state, context, _, effect) {
    if (effect.type === "exchange" || effect.type === "question") {
      sendNetworkRequest(context, "request", ++state.requests, effect)
      return "later"
    }
    if (effect.type === "asks for AAAA") return { now: asksForAaaa(context) }
    if (effect.type === "instant") return { now: context.epochMicros + context.now }
    // The resolver reads its files. The HTTP client also asks for a public URL as a file, which only the terminal
    // downloads.
    return { now: (effect.type === "file" ? context.disk.read(effect.path) : undefined) ?? null }
  },
  done: (state, context, _flow, _record, loaded) => finish(state, context, loaded as Loaded),
  onLimitExceeded(state, context) {
    const url = state.history[state.position] ?? ""
    const visit = { number: state.loads, url, at: context.now, tookMicros: 0, result: "too large" } as const
    const page = { visit, address: "", redirects: [], headers: {}, contentType: "", body: "", resources: [] }
    finish(state, context, { page, cookies: state.cookies })
  },
}
