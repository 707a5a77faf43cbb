// Reports pushes over HTTP. Like GitHub, the server does not repeat a delivery that fails.
import { parseAddress } from "../../../core/base/cidr.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { isDatagram } from "../../../machine/net/datagram.ts"
import type { Table } from "../../../core/base/table.ts"
import { seconds } from "../../../core/base/time.ts"
import { webhookPattern } from "../../../core/git/declared.ts"
import type { HostedRepository } from "../../../core/git/hosted.ts"
import { zeroId } from "../../../core/git/objects.ts"
import { repositoryUrl, type PushEvent, type ReferenceUpdate } from "../../../core/git/protocol.ts"
import type { Body, Context } from "../../../core/sim/types.ts"
import { noteFlow } from "../../../machine/net/conntrack.ts"
import { clusterDns, isDnsResponse } from "../../../machine/net/resolver.ts"
import { hostHeaderOf, type WebRequest } from "../../../machine/net/web.ts"
import { resultOf, sendNetworkRequest } from "../../../machine/terminal/network/driver.ts"
import { pageUrl } from "./pages.ts"

interface Delivery {
  readonly port: number
  readonly words: WebRequest
}

export interface Webhooks {
  next: number
  /** The deliveries that wait for the address of their host. */
  readonly resolving: Table<number, Delivery>
}

const withinMicros = seconds(10)
const timerOf = (id: number): string => `webhook/${id}`

export function notify(state: Webhooks, context: Context, repository: HostedRepository, update: ReferenceUpdate): void {
  const { name, defaultBranch, webhooks } = repository
  const event: PushEvent = {
    ref: update.name,
    before: update.before ?? zeroId,
    after: update.after ?? zeroId,
    repository: { html_url: pageUrl(name), clone_url: repositoryUrl(name), default_branch: defaultBranch },
  }
  for (const url of webhooks) {
    const [, host = "", port = "80", path = "/"] = webhookPattern.exec(url) ?? []
    const words: WebRequest = {
      type: "container/get",
      method: "POST",
      host: hostHeaderOf(host, Number(port)),
      path,
      agent: "git-webhook",
      client: "",
      headers: { "content-type": "application/json", "x-github-event": "push" },
      body: JSON.stringify(event),
    }
    deliver(state, context, host, deepFreeze({ port: Number(port), words }))
  }
}

function deliver(state: Webhooks, context: Context, name: string, delivery: Delivery): void {
  const id = state.next++
  if (parseAddress(name)) return post(context, id, name, delivery)
  state.resolving.set(id, delivery)
  const server = clusterDns.address
  sendNetworkRequest(context, timerOf(id), id, { type: "question", servers: [server], name, record: "A", withinMicros })
}

const post = (context: Context, id: number, address: string, delivery: Delivery): void =>
  sendNetworkRequest(context, timerOf(id), id, { type: "exchange", address, ...delivery, withinMicros })

export function onWebhookResult(state: Webhooks, context: Context, body: Body): void {
  const received = resultOf(body)
  if (!received) return
  const { id, passed } = received
  if (passed !== undefined) noteFlow(context, passed, "over")
  context.cancel(timerOf(id))
  const delivery = state.resolving.get(id)
  state.resolving.delete(id)
  const [address] = isDatagram(body) && isDnsResponse(body.payload) ? body.payload.addresses : []
  if (delivery && address) post(context, id, address, delivery)
}
