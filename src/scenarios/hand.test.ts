import { expect, test } from "vitest"
import type { ApiObject } from "../api/meta.ts"
import type { Context } from "../sim/types.ts"
import type { Sight, StoreSight } from "./conditions/sight.ts"
import { handOf, holds } from "./hand.ts"
import type { Performance } from "./performance.ts"
import { readPlay, type Play } from "./script/play.ts"

const script = { title: "Two nodes", goals: [{ name: "two", expect: "nodes().size() == 2" }] }
const { play } = readPlay(script) as { readonly play: Play }

/** A reader for an etcd member at this revision. Each revision adds one Node. */
const storeAt = (revision: number): StoreSight => ({
  revision,
  term: 1,
  leader: "",
  members: 3,
  healthy: 2,
  placeOf: ({ plural }) => plural,
  hasNews: (after) => revision > after,
  objects: () =>
    Array.from(
      { length: revision },
      (_, i) => ({ apiVersion: "v1", kind: "Node", metadata: { name: `node-${i}` } }) as ApiObject,
    ),
  object: () => undefined,
})

test("re-evaluates a condition when the etcd member with the highest revision is gone", () => {
  const context = { scratch: new Map() } as unknown as Context
  const performance = {
    memory: 1,
    traffic: {},
    marks: new Map(),
    cues: new Map(),
    answers: new Map(),
    suspicions: new Map(),
    params: {},
    before: {},
  } as unknown as Performance
  const at = (revision: number): boolean | undefined => {
    const sight: Sight = { now: 0 as Sight["now"], epochMicros: 0, store: storeAt(revision), traffic: undefined }
    return holds(handOf(context, performance, play, sight), (play.goals[0] as Play["goals"][number]).expect)
  }
  expect([1, 2, 1, 2, 3].map(at)).toEqual([false, true, false, true, false])
})
