// HAProxy in TCP mode: it listens, checks its servers and relays connections. `world/cluster/haproxy.ts` runs it as a service.
import { deepFreeze } from "../../core/base/freeze.ts"
import { Table } from "../../core/base/table.ts"
import type { LocalNotification } from "../../machine/net/local.ts"
import { receive, type Delivery } from "../../machine/net/rpc.ts"
import { isPacket, noSockets } from "../../machine/net/sockets.ts"
import { hasPrefix, type Body } from "../../core/sim/types.ts"
import { onCheckBroken, onCheckPacket, onCheckReply, onCheckTimer, restartChecks, type CheckTag } from "./checks.ts"
import { onClientData, onConnectTimeout, onRelayBroken, onRequest, onServerReply, type RelayTag } from "./relay.ts"
import type { Listener, Settings } from "./settings.ts"
import type { Proxy, ProxyState } from "./state.ts"

declare module "../../core/sim/types.ts" {
  interface Messages {
    haproxy: LocalNotification & { readonly type: typeof reloadBinding }
  }
}

export type { Proxy, ProxyLog } from "./state.ts"

/** The name that the process binds to be told to read its configuration again. */
export const reloadBinding = "haproxy/reload"

export const newProxyState = (): ProxyState => ({
  net: noSockets(),
  settings: deepFreeze({ listeners: [], backends: [] }),
  health: new Table(),
  turns: new Table(),
  pairs: new Table(),
  clientOf: new Table(),
  open: new Table(),
  checks: new Table(),
})

const bindingOf = ({ address, port }: Listener): string => (address === "" ? `tcp/${port}` : `tcp/${address}:${port}`)

/**
 * Starts to use new settings. Open connections keep their servers, as the old process of a real reload serves them to
 * their end. If a port is taken, nothing changes and the result is its listener.
 */
export function applySettings(proxy: Proxy, settings: Settings): Listener | undefined {
  const { state, context } = proxy
  const [before, after] = [new Set(state.settings.listeners.map(bindingOf)), new Set(settings.listeners.map(bindingOf))]
  const added = [...after].filter((name) => !before.has(name))
  const taken = added.filter((name) => !context.bind(name))
  if (taken.length > 0) {
    for (const name of added) if (!taken.includes(name)) context.unbind(name)
    return settings.listeners.find((listener) => taken.includes(bindingOf(listener)))
  }
  for (const name of before) if (!after.has(name)) context.unbind(name)
  state.settings = deepFreeze(settings)
  state.turns.clear()
  restartChecks(proxy)
  return undefined
}

export function onProxyEvent(proxy: Proxy, body: Body): void {
  if (body.type === "balancer/connect") return onConnectTimeout(proxy, body)
  if (hasPrefix(body, "balancer/")) return onCheckTimer(proxy, body)
  for (const delivery of receive(proxy.context, proxy.state.net, body) ?? []) onDelivery(proxy, delivery)
  if (isPacket(body) && body.frame.type === "accept") onCheckPacket(proxy, body.connection)
}

function onDelivery(proxy: Proxy, delivery: Delivery): void {
  if (delivery.type === "broken") {
    const onBroken = proxy.state.checks.has(delivery.connection) ? onCheckBroken : onRelayBroken
    return onBroken(proxy, delivery.connection, delivery.error)
  }
  if (delivery.type === "request") return onRequest(proxy, delivery.handle, delivery.payload)
  if (delivery.type === "upload" || delivery.type === "cancelled") return onClientData(proxy, delivery)
  const tag = delivery.tag as CheckTag | RelayTag
  if (tag.type === "check") onCheckReply(proxy, tag, delivery)
  else onServerReply(proxy, tag, delivery)
}
