// Changes a workload's calls as its user would: with kubectl, and in the manifest that the editor has open.
import { baseName } from "../../../../core/base/base-name.ts"
import { seconds } from "../../../../core/base/time.ts"
import {
  callsVariable,
  cardOfStop,
  quoted,
  type CallKind,
  type CallSource,
  type CallsVariable,
  type MapCall,
  type SystemMap,
} from "../../../../worker/protocol/map.ts"
import { runLine } from "../../../cluster/engine/command-log.ts"
import { useWorld, world } from "../../../cluster/engine/world.ts"
import { useScreen } from "../../../navigation/navigate.ts"
import { isEmbedded } from "../../../platform/is-embedded.ts"
import { changeOpenTexts } from "../../../tools/editor/draft.ts"
import { chooseCall } from "../../../view-state/opened-cards.ts"
import { withCall } from "./calls-variable.ts"
import { mapText } from "./text.ts"

/** In a lesson or a scenario the calls are the author's, and changing them would repair nothing. */
export function useCanEditCalls(): boolean {
  const hasGoals = useWorld(({ scenarioRun }) => (scenarioRun?.goals.length ?? 0) > 0)
  return useScreen(({ type }) => type === "sandbox") && !isEmbedded && !hasGoals
}

/** The values that were just written, by workload and container. The map has them only a moment later. */
const justWritten = new Map<string, string>()
const mapDelayMillis = 1_500
/** The page learns the time with each frame, so its clock is a little behind that of the command. */
const undoSlack = seconds(1)

async function writeVariable(
  workload: string,
  variable: CallsVariable,
  edit: (value: string) => string,
): Promise<void> {
  const { resources } = world.getState()
  const { kind, name, namespace } = resources.get(workload) ?? {}
  if (!kind || !name || !namespace) return
  const { container, hasSiblings } = variable
  const key = `${workload} ${container}`
  const before = justWritten.get(key) ?? variable.value
  const value = edit(before)
  justWritten.set(key, value)
  const line = quoted([
    "kubectl",
    "set",
    "env",
    `${kind.toLowerCase()}/${name}`,
    ...(namespace === "default" ? [] : ["-n", namespace]),
    ...(hasSiblings ? ["-c", container] : []),
    value === "" ? `${callsVariable}-` : `${callsVariable}=${value}`,
  ])
  const { now: writtenAt, booted } = world.getState()
  const result = await runLine(line)
  setTimeout(() => justWritten.get(key) === value && justWritten.delete(key), result?.exit === 0 ? mapDelayMillis : 0)
  if (result?.exit !== 0) return
  const { withVariable } = await import("../../../tools/editor/set-variable.ts")
  const hasNamesake = [...resources.values()].some(
    (each) => each.kind === kind && each.name === name && each.key !== workload,
  )
  // The text may have entries that were typed and not yet applied.
  const change = (written: string | undefined): string | undefined =>
    (written === undefined ? value : edit(written)) || undefined
  const target = { kind, name, namespace, container, hasNamesake }
  changeOpenTexts((text) => withVariable(text, target, callsVariable, change))
  // Undo goes to a branch without the command. The next Apply must not bring the call back.
  const revert = (written: string | undefined): string | undefined =>
    (written ?? "") === value ? before || undefined : written
  const { branch } = world.getState()
  const unsubscribe = world.subscribe((state) => {
    const isUndone = state.branch !== branch && state.now <= writtenAt + undoSlack
    if (isUndone || state.booted !== booted) unsubscribe()
    if (isUndone && state.booted === booted)
      changeOpenTexts((text) => withVariable(text, target, callsVariable, revert))
  })
}

export const variableOf = ({ from, source }: MapCall, { workloads }: SystemMap): CallsVariable | undefined =>
  workloads.find(({ key }) => key === from)?.editable.find(({ container }) => container === source?.container)

/** Without a `kind`, a call that the user has added is removed. */
export async function changeCall(call: MapCall, system: SystemMap, kind: CallKind | undefined): Promise<void> {
  const variable = variableOf(call, system)
  const { source } = call
  if (variable && source) await writeVariable(call.from, variable, (value) => withCall(value, source, kind))
}

/** Returns why the call cannot be added, if so. One that is there already is chosen instead. */
export function addCall(from: string, to: string, system: SystemMap): string | undefined {
  const known = system.calls.find((call) => call.from === from && cardOfStop(call.to ?? "", system.backends) === to)
  if (known) {
    chooseCall(known.id)
    if (known.kind === "unused") void changeCall(known, system, "needed")
    return undefined
  }
  const [variable] = system.workloads.find(({ key }) => key === from)?.editable ?? []
  const service = system.workloads.find(({ key }) => key === to)?.service
  if (!variable) return mapText("add>fixed", { name: baseName(from) })
  if (!service) return mapText("add>noService", { name: baseName(to) })
  const host = service.namespace === from.split("/")[1] ? service.name : `${service.name}.${service.namespace}`
  const source: Pick<CallSource, "address" | "entries"> = { address: `${host}:${service.port}`, entries: [] }
  void writeVariable(from, variable, (value) => withCall(value, source, "needed"))
  return undefined
}
