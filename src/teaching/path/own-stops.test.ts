// A new cause needs no code in the paths.
import { expect, test } from "vitest"
import { yamlObject } from "../../dev/testing/yaml-object.ts"
import { contextOf, subjectOf } from "../diagnosis/blockers.ts"
import { reason, type Details } from "../diagnosis/cause.ts"
import { snapshotOfObjects } from "../diagnosis/facts/snapshot.ts"
import type { GateName } from "../diagnosis/gates.ts"
import type { GateState, Track } from "./contract.ts"
import { withOwnStops } from "./own-stops.ts"

const key = "services/shop/web"
const snapshot = snapshotOfObjects(new Map([[key, yamlObject("metadata: {name: web, namespace: shop}")]]))
const request = (...states: GateState[]): Track => ({
  id: "",
  subject: "request",
  label: "",
  gates: states.map((state, i) => ({ name: ["service", "pods", "port"][i] as GateName, state, sentences: [] })),
})
const [works, hasNoPods] = [request("passed", "passed", "passed"), request("passed", "stopped", "unreached")]

test.each<[Details, Track[], string[]]>([
  [{ gate: "pods" }, [works], ["service passed, pods stopped, port unreached"]],
  [{ gate: "policy" }, [works], ["service passed, pods passed, policy stopped, port unreached"]],
  [{ gate: "service" }, [hasNoPods], ["service stopped, pods unreached, port unreached"]],
  [{ gate: "port" }, [hasNoPods], ["service passed, pods stopped, port unreached"]],
  [{ gate: "pods", isWaiting: true }, [works], ["service passed, pods passed, port passed"]],
  [{ gate: "effect" }, [], ["created passed, effect stopped"]],
  [{ gate: "image" }, [works], ["created passed, effect stopped", "service passed, pods passed, port passed"]],
  [{}, [], []],
])("a cause with %j is on its object's path: %#", (details, tracks, expected) => {
  const ctx = { ...contextOf(snapshot), blockersOf: () => [reason("cause/new", {}, key, details)] }
  const shown = withOwnStops(tracks, subjectOf(key, ctx)!, ctx)
  expect(shown.map(({ gates }) => gates.map(({ name, state }) => `${name} ${state}`).join(", "))).toEqual(expected)
})
