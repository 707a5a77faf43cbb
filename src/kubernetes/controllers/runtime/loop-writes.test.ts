import { describe, expect, it } from "vitest"
import { millis, minutes, seconds, type Micros } from "../../../core/base/time.ts"
import { apiClient, receiveReplies } from "../../client/api-client.ts"
import { onRecorderReply, isRecorderTag } from "../../client/event-recorder.ts"
import { isForInformer, startInformer, onInformerInput, informer } from "../../client/informer.ts"
import { noSockets } from "../../../machine/net/sockets.ts"
import type { Program } from "../../../core/sim/types.ts"
import { admin, FollowerWorld } from "../../../dev/testing/follower.ts"
import { initialEnd, scriptedServer, type ScriptedResponse } from "../../../dev/testing/scripted-server.ts"
import { readOf, settled, sources, type Controller, type Plan } from "./contract.ts"
import { isLoopTag, isLoopTimer, newControllerState, onResponse, onChanges, onDue, type LoopHost } from "./loop.ts"

const path = "/api/v1/nodes/a"
const node = (revision: number, annotations = {}) => ({
  apiVersion: "v1",
  kind: "Node",
  metadata: { name: "a", uid: "1", resourceVersion: String(revision), annotations },
})
const modified = (revision: number, annotations = {}) => ({ type: "MODIFIED", object: node(revision, annotations) })

/** Annotates each Node once, and records an Event when that succeeds. */
const greeter: Controller = {
  name: "greeter",
  account: "greeter",
  qps: 1_000,
  burst: 1_000,
  workers: 2,
  watches: ["nodes"],
  wakes: ({ key }) => [key],
  reconcile(key, view): Plan {
    const found = view.get("nodes", key)
    if (!found || found.metadata.annotations?.["greeted"]) return settled
    const draft = {
      involved: { apiVersion: "v1", kind: "Node", name: key, uid: "1" },
      type: "Normal",
      reason: "Greeted",
      message: "Good day",
    } as const
    const writes = [
      {
        method: "PATCH",
        path,
        body: { metadata: { annotations: { greeted: "yes" } } },
        sees: { source: "nodes", key },
      },
    ] as const
    return {
      type: "write",
      writes,
      because: { say: "greeter/new", read: [readOf(found)] },
      events: [{ component: "greeter", draft }],
    }
  },
}

/** A process that runs one controller. */
const processOf = (controller: Controller): Program<LoopHost> => ({
  name: "manager",
  start(context) {
    const host: LoopHost = {
      net: noSockets(),
      client: apiClient(["10.0.0.10"]),
      config: { server: "10.0.0.10", clusterCidr: "10.244.0.0/16" },
      informers: { nodes: informer("nodes", sources.nodes, admin) },
      working: { [controller.name]: newControllerState(controller) },
    }
    for (const each of Object.values(host.informers)) startInformer(context, host.net, host.client, each)
    return host
  },
  handle(host, body, context) {
    const { net, client } = host
    const nodes = Object.values(host.informers)
    if (isLoopTimer(body)) return onDue(host, context, controller)
    for (const each of nodes) if (isForInformer(each, body)) onInformerInput(context, net, client, each, body)
    for (const event of receiveReplies(context, net, client, body)?.replies ?? []) {
      if (isLoopTag(event.tag)) onResponse(host, context, controller, event)
      else if (isRecorderTag(event.tag))
        for (const each of Object.values(host.working[controller.name]?.recorders ?? {}))
          onRecorderReply(context, net, client, each, event)
      for (const each of nodes)
        if (isForInformer(each, event))
          onChanges(
            host,
            context,
            [controller],
            onInformerInput(context, net, client, each, event).map((change) => ({ source: "nodes", ...change })),
          )
    }
  },
})

interface Script {
  readonly watches: readonly ScriptedResponse[]
  readonly patches: readonly ScriptedResponse[]
}

const worldOf = ({ watches, patches }: Script, controller = greeter): FollowerWorld =>
  new FollowerWorld({
    server: scriptedServer({ "nodes?": watches, [path]: patches, events: [{ status: 201 }] }),
    listener: processOf(controller),
  })

const begins = (later?: NonNullable<ScriptedResponse["later"]>): ScriptedResponse => ({
  chunks: [[modified(5), initialEnd(5)]],
  ...(later ? { later } : {}),
})
const patched: ScriptedResponse = { body: node(9, { greeted: "yes" }) }
const timesOf = ({ serverRequests }: FollowerWorld, word: string): readonly Micros[] =>
  serverRequests.filter(({ request }) => request.path.includes(word)).map(({ at }) => at)
const waitsOf = (times: readonly Micros[]): number[] =>
  times.slice(1).map((at, i) => Math.round((at - (times[i] ?? 0)) / 1_000))

describe("a controller's write", () => {
  it("is sent only once, even if the cache is late or first delivers older revisions", () => {
    const late = worldOf({
      watches: [begins({ micros: seconds(30), items: [modified(9, { greeted: "yes" })] })],
      patches: [patched],
    })
    late.run(minutes(5))
    expect(timesOf(late, path)).toHaveLength(1)
    const older = worldOf({ watches: [begins({ micros: seconds(1), items: [modified(7)] })], patches: [patched] })
    older.run(minutes(5))
    expect(timesOf(older, path)).toHaveLength(1)
  })

  it("no longer blocks its work queue key once the object is deleted", () => {
    const past = worldOf({
      watches: [begins({ micros: seconds(1), items: [{ type: "DELETED", object: node(10) }] })],
      patches: [patched],
    })
    past.run(millis(500))
    const working = (past.state as unknown as LoopHost).working["greeter"]
    past.run(minutes(1))
    expect(working?.held.size).toBe(0)
  })

  it("is retried after a refusal with a back-off that doubles from 5 ms, and records its Events once, on success", () => {
    const world = worldOf({
      watches: [begins({ micros: seconds(5), items: [modified(9, { greeted: "yes" })] })],
      patches: [{ status: 500 }, { status: 409 }, { status: 500 }, { status: 500 }, patched],
    })
    world.run(minutes(1))
    const waits = waitsOf(timesOf(world, path))
    expect(waits).toHaveLength(4)
    for (const [i, wait] of waits.entries()) {
      // The round trip adds to the back-off.
      expect(wait).toBeGreaterThanOrEqual(5 * 2 ** i)
      expect(wait).toBeLessThan(5 * 2 ** i + 3)
    }
    const events = timesOf(world, "events")
    expect(events).toHaveLength(1)
    expect(events[0]).toBeGreaterThan(timesOf(world, path)[4] ?? 0)
  })
})

describe("a reconcile that asks to wait", () => {
  it("reconciles the key again at the given time", () => {
    const reconciles: Micros[] = []
    const waiter: Controller = {
      ...greeter,
      reconcile(key, view) {
        reconciles.push(view.now)
        return view.get("nodes", key)
          ? { type: "wait", until: (view.now + millis(700)) as Micros, why: "patient", read: [] }
          : settled
      },
    }
    const world = worldOf(
      { watches: [begins({ micros: seconds(2), items: [{ type: "DELETED", object: node(6) }] })], patches: [] },
      waiter,
    )
    world.run(seconds(20))
    expect(waitsOf(reconciles).slice(0, 2)).toEqual([700, 700])
    // The last reconcile finds the Node deleted.
    expect(reconciles).toHaveLength(4)
  })
})
