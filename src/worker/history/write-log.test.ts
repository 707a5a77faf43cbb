import { describe, expect, test } from "vitest"
import { plus, seconds } from "../../core/base/time.ts"
import type { Input } from "../../core/sim/recording.ts"
import type { Body } from "../../core/sim/types.ts"
import { scenarioRunnerOf, terminalAt } from "../../world/cluster/hosts.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { openHistory, runTo } from "../fixtures/history.ts"
import { WriteLog } from "./write-log.ts"

const topology = { ...defaultTopology, nodes: 1 }
const soon = async () => {}
const history = await openHistory(topology, 1)
const watching = new WriteLog(history, soon)
watching.observe(history.local)
await runTo(history, seconds(30))

async function send(body: object, to = terminalAt(undefined, history.local.kernel.hosts, topology)!) {
  const input = history.input(to, body as Body)
  await runTo(history, plus(history.now, seconds(3)))
  return input
}
const enter = (line: string) => send({ type: "terminal/line", run: line, line, shell: "1" })

const beforeScenario = await enter("kubectl create namespace early")
const script = { goals: [{ name: "goal", expect: "false" }] }
const start = await send({ type: "play/start", script }, scenarioRunnerOf(topology))

const read = await enter("kubectl get pods")
const created = await enter("kubectl create configmap a --from-literal=color=red")
const opened = await enter("vi notes.yaml")
const saved = await send({ type: "terminal/edited", run: "vi notes.yaml", text: "a: 1\n" })
const firstLine = "kubectl delete configmap \\"
const begun = await enter(firstLine)
const continued = await send({ type: "terminal/type", run: firstLine, text: "a\n" })

const replayed = new WriteLog(history, soon)
await replayed.complete(history.receivedInputs)

describe.each([
  ["that has watched the commands", watching],
  ["that replays them", replayed],
])("a log %s", (_, log) => {
  // An input without any effect has no record until a replay completes the log.
  const extentOf = (input: Input) => log.of(input)?.extent ?? "nothing"

  test("knows what each command has written", () => {
    expect(log.of(read)).toEqual({ extent: "nothing", deletedObjects: new Set() })
    expect(log.of(created)).toMatchObject({ extent: "change", object: "configmaps/default/a" })
  })

  test("credits a file to the save in the editor, not to the command that opened it", () => {
    expect([extentOf(opened), extentOf(saved)]).toEqual(["nothing", "draft"])
  })

  test("credits a write to the line that completes a command", () => {
    expect(extentOf(begun)).toBe("nothing")
    expect(log.of(continued)).toEqual({ extent: "change", deletedObjects: new Set(["configmaps/default/a"]) })
  })

  test("ignores other inputs, and what was written before the scenario", () => {
    expect(log.of(start)).toBeUndefined()
    expect(extentOf(beforeScenario)).toBe("nothing")
  })
})
