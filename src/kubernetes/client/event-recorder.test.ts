import { describe, expect, it } from "vitest"
import { minutes, seconds } from "../../core/base/time.ts"
import { noSockets, type Sockets } from "../../machine/net/sockets.ts"
import type { Program } from "../../core/sim/types.ts"
import { admin, FollowerWorld } from "../../dev/testing/follower.ts"
import { scriptedServer, type ScriptedResponse } from "../../dev/testing/scripted-server.ts"
import { apiClient, receiveReplies, type ApiClient } from "./api-client.ts"
import type { EventDraft } from "./event-correlation.ts"
import {
  onRecorderReply,
  isRecorderTag,
  isRecorderTimer,
  record,
  recorder,
  onRecorderTimer,
  type Recorder,
} from "./event-recorder.ts"

interface EmitterState {
  readonly net: Sockets
  readonly client: ApiClient
  readonly events: Recorder
}

interface Emit {
  readonly type: "say"
  readonly draft: EventDraft
}

const emitter: Program<EmitterState> = {
  name: "teller",
  start: () => ({ net: noSockets(), client: apiClient(["10.0.0.10"]), events: recorder("kubelet", "node-1", admin) }),
  handle({ net, client, events }, body, context) {
    if (body.type === "say") return record(context, net, client, events, (body as Emit).draft)
    if (isRecorderTimer(body)) return onRecorderTimer(context, net, client, events)
    for (const reply of receiveReplies(context, net, client, body)?.replies ?? [])
      if (isRecorderTag(reply.tag)) onRecorderReply(context, net, client, events, reply)
  },
}

const worldOf = (...lines: ScriptedResponse[]): FollowerWorld =>
  new FollowerWorld({ server: scriptedServer({ events: lines }), listener: emitter })

function emit(world: FollowerWorld, message: string, more: Partial<EventDraft["involved"]> = {}): void {
  const draft: EventDraft = {
    involved: { apiVersion: "v1", kind: "Pod", namespace: "shop", name: "web", uid: "1", ...more },
    type: "Normal",
    reason: "Started",
    message,
  }
  world.sendToFollower({ type: "say", draft } as Emit)
}

/** Masks the sixteen hex digits at the end of a name, which are partly random. */
const masked = (text: string): string => text.replace(/\.[0-9a-f]{16}/, ".*")
const writesOf = ({ serverRequests }: FollowerWorld): string[] =>
  serverRequests.map(({ request: { method, path, body } }) => {
    const { message, count } = body as { readonly message: string; readonly count: number }
    return masked(`${method} ${path} ${message} x${count}`)
  })

describe("an event recorder", () => {
  it("writes a core/v1 Event in the object's namespace, or in default if it has none", () => {
    const world = worldOf({ status: 201 })
    emit(world, "Container started")
    world.run(seconds(1))
    const [first] = world.serverRequests
    expect(masked(JSON.stringify(first?.request.body))).toBe(
      JSON.stringify({
        apiVersion: "v1",
        kind: "Event",
        metadata: { name: "web.*", namespace: "shop" },
        involvedObject: { apiVersion: "v1", kind: "Pod", namespace: "shop", name: "web", uid: "1" },
        reason: "Started",
        message: "Container started",
        source: { component: "kubelet", host: "node-1" },
        firstTimestamp: "2026-01-01T12:00:04Z",
        lastTimestamp: "2026-01-01T12:00:04Z",
        count: 1,
        type: "Normal",
        eventTime: null,
        reportingComponent: "kubelet",
        reportingInstance: "node-1",
      }),
    )
    const ofNode = worldOf({ status: 201 })
    ofNode.sendToFollower({
      type: "say",
      draft: {
        involved: { apiVersion: "v1", kind: "Node", name: "node-1" },
        type: "Normal",
        reason: "Starting",
        message: "Starting kubelet.",
      },
    } as Emit)
    ofNode.run(seconds(1))
    expect(writesOf(ofNode)).toEqual(["POST /api/v1/namespaces/default/events Starting kubelet. x1"])
  })

  it("writes events one at a time, and increments the count of a repeated one", () => {
    const world = worldOf({ status: 201 })
    for (const message of ["one", "two", "one", "one"]) emit(world, message)
    world.run(seconds(1))
    expect(writesOf(world)).toEqual([
      "POST /api/v1/namespaces/shop/events one x1",
      "POST /api/v1/namespaces/shop/events two x1",
      "PATCH /api/v1/namespaces/shop/events/web.* one x2",
      "PATCH /api/v1/namespaces/shop/events/web.* one x3",
    ])
    const [{ at: first } = { at: 0 }, { at: second } = { at: 0 }] = world.serverRequests
    // The second write waits for the first response.
    expect(second - first).toBeGreaterThan(400)
  })

  it("recreates an event that the server no longer has, and drops one that it rejects", () => {
    const forgotten = worldOf({ status: 201 }, { status: 404 }, { status: 201 })
    for (const message of ["one", "one"]) emit(forgotten, message)
    forgotten.run(seconds(1))
    expect(writesOf(forgotten)).toEqual([
      "POST /api/v1/namespaces/shop/events one x1",
      "PATCH /api/v1/namespaces/shop/events/web.* one x2",
      "POST /api/v1/namespaces/shop/events one x2",
    ])
    const refused = worldOf({ status: 403 }, { status: 201 })
    for (const message of ["one", "two"]) emit(refused, message)
    refused.run(minutes(5))
    expect(writesOf(refused)).toEqual([
      "POST /api/v1/namespaces/shop/events one x1",
      "POST /api/v1/namespaces/shop/events two x1",
    ])
  })

  it("queues events in order while the server is down, and drops one after twelve attempts", () => {
    const world = worldOf({ status: 201 })
    world.fault("process/stop", "kube-apiserver")
    for (const message of ["one", "two"]) emit(world, message)
    world.run(seconds(60))
    world.fault("process/start", "kube-apiserver")
    world.run(seconds(20))
    expect(writesOf(world)).toEqual([
      "POST /api/v1/namespaces/shop/events one x1",
      "POST /api/v1/namespaces/shop/events two x1",
    ])
    const long = worldOf({ status: 201 })
    long.fault("process/stop", "kube-apiserver")
    for (const message of ["one", "two"]) emit(long, message)
    long.run(seconds(130))
    long.fault("process/start", "kube-apiserver")
    long.run(seconds(20))
    expect(writesOf(long)).toEqual(["POST /api/v1/namespaces/shop/events two x1"])
  })
})
