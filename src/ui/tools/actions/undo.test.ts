import { expect, test } from "vitest"
import { micros } from "../../../core/base/time.ts"
import { openCatalogue } from "../../../messages/catalogue.ts"
import { translateMessage } from "../../../messages/format.ts"
import type { EventLogLine } from "../../../worker/protocol/protocol.ts"
import { newWorld } from "../../cluster/engine/world.ts"
import { isUndoable, newUndoable, undoName } from "./undo.ts"

openCatalogue()
const ran = (line: string) => ({ tone: "learner", say: "terminal/line", about: { line } }) as const

test("changes and deletions are undoable; reads, additions and recoveries are not", () => {
  for (const line of [
    "kubectl delete pod/web",
    "kubectl apply -f -",
    "kubectl scale deployment/web --replicas=0",
    "kubectl -n shop delete pod/web",
    "kubectl rollout undo deployment/web",
  ])
    expect(isUndoable(ran(line)), line).toBe(true)
  for (const line of [
    "kubectl get pods",
    "kubectl rollout status deployment/web",
    "kubectl apply -f - --dry-run=server",
    "echo kubectl delete",
  ])
    expect(isUndoable(ran(line)), line).toBe(false)
  for (const say of ["host/crash", "process/kill", "process/stop", "link/partition"])
    expect(isUndoable({ tone: "learner", say, about: {} })).toBe(true)
  for (const say of ["host/resume", "link/heal"]) expect(isUndoable({ tone: "learner", say, about: {} })).toBe(false)
  expect(isUndoable({ tone: "warning", say: "host/crash", about: {} })).toBe(false)
})

test("names the branch after the undone action", () => {
  expect(undoName(translateMessage, { say: "host/crash", about: { host: "node-2" } })).toBe("before crash node-2")
  expect(undoName(translateMessage, ran("kubectl delete pod/web"))).toBe("before delete pod/web")
  expect(undoName(translateMessage, ran(`kubectl delete pod/${"w".repeat(80)}`))).toHaveLength(40)
})

test("an action from before the cluster was saved is not offered for undo again", () => {
  const crash = (at: number) => ({ at, tone: "learner", say: "host/crash", about: {} }) as EventLogLine
  const booted = { type: "booted", id: 0, seed: 1, epochMicros: 0, engine: "", kinds: [] } as const
  const reopened = { ...newWorld({ ...booted, until: micros(100) }), branch: 1, openedBranch: 1 }
  expect(newUndoable([crash(50), crash(100)], reopened)).toBeUndefined()
  expect(newUndoable([crash(50), crash(101)], reopened)).toEqual(crash(101))
  expect(newUndoable([crash(50)], { ...reopened, branch: 2 })).toEqual(crash(50))
  expect(newUndoable([crash(50)], { ...reopened, booted })).toEqual(crash(50))
})
