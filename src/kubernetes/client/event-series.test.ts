import { describe, expect, it } from "vitest"
import { minutes, seconds } from "../../core/base/time.ts"
import { noSockets, type Sockets } from "../../machine/net/sockets.ts"
import type { Program } from "../../core/sim/types.ts"
import { admin, FollowerWorld } from "../../dev/testing/follower.ts"
import { scriptedServer, type ScriptedResponse } from "../../dev/testing/scripted-server.ts"
import { apiClient, receiveReplies, type ApiClient } from "./api-client.ts"
import { onSeriesReply, isSeriesTag, recordSeries, seriesRecorder, type SeriesRecorder } from "./event-series.ts"

interface EmitterState {
  readonly net: Sockets
  readonly client: ApiClient
  readonly series: SeriesRecorder
}

interface Emit {
  readonly type: "say"
  readonly revision: string
}

const emitter: Program<EmitterState> = {
  name: "teller",
  start: () => ({
    net: noSockets(),
    client: apiClient(["10.0.0.10"]),
    series: seriesRecorder("default-scheduler", "default-scheduler-control-plane", admin),
  }),
  handle({ net, client, series }, body, context) {
    const regarding = {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "web", namespace: "shop", uid: "1", resourceVersion: (body as Emit).revision },
    }
    if (body.type === "say")
      return recordSeries(context, net, client, series, {
        regarding,
        type: "Warning",
        reason: "FailedScheduling",
        action: "Scheduling",
        note: "0/3 nodes are available",
      })
    for (const reply of receiveReplies(context, net, client, body)?.replies ?? [])
      if (isSeriesTag(reply.tag)) onSeriesReply(context, net, client, series, reply)
  },
}

const worldOf = (...lines: ScriptedResponse[]): FollowerWorld =>
  new FollowerWorld({ server: scriptedServer({ events: lines }), listener: emitter })
const emit = (world: FollowerWorld, revision: string): void => world.sendToFollower({ type: "say", revision } as Emit)
const writesOf = ({ serverRequests }: FollowerWorld): string[] =>
  serverRequests.map(
    ({ request: { method, body } }) =>
      `${method} x${(body as { readonly series?: { readonly count: number } }).series?.count ?? 1}`,
  )

describe("an event series recorder", () => {
  it("turns an event into a series when it repeats for the same resourceVersion", () => {
    const world = worldOf({ status: 201 })
    emit(world, "7")
    world.run(seconds(1))
    for (let i = 0; i < 3; i++) emit(world, "7")
    emit(world, "8")
    world.run(seconds(1))
    expect(writesOf(world)).toEqual(["POST x1", "PATCH x2", "POST x1"])
  })

  it("waits for the event to be created before patching its series", () => {
    const world = worldOf({ status: 201 })
    for (let i = 0; i < 3; i++) emit(world, "7")
    world.run(seconds(1))
    expect(writesOf(world)).toEqual(["POST x1", "PATCH x3"])
  })

  it("starts a new event after a 404, or after six minutes without repeats", () => {
    const world = worldOf({ status: 404 }, { status: 201 }, { status: 201 })
    emit(world, "7")
    world.run(seconds(1))
    emit(world, "7")
    world.run(minutes(7))
    emit(world, "7")
    world.run(seconds(1))
    expect(writesOf(world)).toEqual(["POST x1", "POST x1", "POST x1"])
  })
})
